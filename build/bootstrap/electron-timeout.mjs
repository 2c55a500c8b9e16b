/** How long Electron may show no progress: its download no bytes, or its window no page. */
export const electronTimeoutSeconds =
  Number(process.env.FAULTLINE_ELECTRON_TIMEOUT) > 0 ? Number(process.env.FAULTLINE_ELECTRON_TIMEOUT) : 30

export function isSandboxUnavailable(): boolean
export function areUserNamespacesRestricted(): boolean

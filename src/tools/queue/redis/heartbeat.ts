const intervalMs = 1_000
/** Counted in timer ticks, not wall time, so that a suspended or blocked client does not blame the server. */
const missedTicksMax = 8

export interface HeartbeatListener {
  readonly onReply: () => void
  /** Called once for each ping that is overdue. */
  readonly onTimeout: () => void
}

/** Detects a server that stops replying without closing the connection. Returns a function that stops the pings. */
export function startHeartbeat(ping: () => Promise<unknown>, listener: HeartbeatListener): () => void {
  /** Null while no ping is outstanding. */
  let missedTicks: number | null = null
  const onReply = (): void => {
    missedTicks = null
    listener.onReply()
  }
  const timer = setInterval(() => {
    if (missedTicks === null) {
      missedTicks = 0
      // An error reply also shows that the server is alive.
      ping().then(onReply, onReply)
    } else if (++missedTicks === missedTicksMax) listener.onTimeout()
  }, intervalMs)
  return () => clearInterval(timer)
}

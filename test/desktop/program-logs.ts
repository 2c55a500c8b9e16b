/** Reads Chromium's logs, which have what the page's own events miss. */

/** A line of Chromium's C++ code, or of a library of the desktop. Most say that there is no D-Bus or GPU. */
const foreignLine = /^\[[\d:/.]+:[A-Z]+\d*:(?!CONSOLE)|^\(\S+:\d+\): \S+ \*\*: |^DevTools listening on /

/** The frameworks of macOS log through NSLog: the time, the program, and its process and thread. */
const macLine = /^\d{4}-\d\d-\d\d [\d:.+-]+ [^[]+\[\d+:\w+\] /

/** The lines of standard error that come from the main process or from a page's console. */
export function ownLines(standardError: string): string[] {
  return standardError
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '' && !foreignLine.test(line) && !macLine.test(line))
}

/** The URLs and hosts in a file of `--log-net-log`. It has one event a line, and is no valid JSON after a kill. */
export function requestsIn(netLog: string): string[] {
  const events = netLog.split('\n').filter((line) => line.startsWith('{"params":'))
  return [...new Set(events.flatMap((line) => /"(?:url|host)":"([^"]+)"/.exec(line)?.[1] ?? []))]
}

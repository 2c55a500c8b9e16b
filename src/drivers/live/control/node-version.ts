/** Checks that this Node.js version can run the live driver. */

/** better-sqlite3 13 is built for N-API 10, and crashes the process silently under an older one. */
const napiNeeded = 10

/** An error message if this Node.js is too old, otherwise null. */
export function nodeVersionProblem(versions: NodeJS.ProcessVersions): string | null {
  const napi = versions['napi'] ?? '0'
  if (Number(napi) >= napiNeeded) return null
  return (
    `A live cluster needs Node.js 22.14 or newer (N-API ${napiNeeded}); ` +
    `this is Node.js ${versions.node} (N-API ${napi}).`
  )
}

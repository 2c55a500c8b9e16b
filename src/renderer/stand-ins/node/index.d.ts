// The declarations of `docx` refer to Node's. They get these instead, so that the renderer still compiles without Node's globals.
declare module 'stream' {
  export type Stream = never
}

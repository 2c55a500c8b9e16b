/** The package has no types of its own. */
declare module 'js-yaml' {
  interface Schema {
    extend(types: readonly object[]): Schema
  }
  export const FAILSAFE_SCHEMA: Schema
  export const Type: new (tagPrefix: string, options: { kind: string; multi: boolean }) => object
  export function load(text: string, options?: { schema: Schema }): unknown
}

/** The newest methods that the app calls. A browser that has them also has all the others. */
const requiredMethods: { readonly [name: string]: unknown } = {
  'Map.getOrInsert': Reflect.get(Map.prototype, 'getOrInsert'),
  'Uint8Array.fromBase64': Reflect.get(Uint8Array, 'fromBase64'),
}

export const missingMethods = Object.keys(requiredMethods).filter(
  (name) => requiredMethods[name] === undefined,
)

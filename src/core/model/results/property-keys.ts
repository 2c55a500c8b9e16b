/** `holds` is also the definition. Both clauses follow a colon, so they have no capital and no full stop. */
type PropertyKeys = readonly [name: string, holds: string, fails: string]

/** Catalogue keys of a protocol's invariant, or of a general check if `protocol` is null. */
export function propertyKeys(protocol: string | null, id: string): PropertyKeys {
  return protocol === null
    ? [`check.name.${id}`, `check.meaning.${id}`, `check.failure.${id}`]
    : [`${protocol}.invariantName.${id}`, `${protocol}.invariant.${id}`, `${protocol}.invariantFailure.${id}`]
}

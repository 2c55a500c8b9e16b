/** Describes the responses of a checkout's routes by the types of its contract, and compares two such descriptions. */
import ts from 'typescript'

export interface ResponseTypes {
  /** A number is an index into `shapes`, here and in their `members`, because types recur. */
  readonly routes: Record<string, number>
  readonly shapes: readonly Shape[]
}

interface Shape {
  /** JSON's types, `absent`, `any`, or a string in quotes. */
  readonly types: string[]
  /** `.key`, `[]` for the items of a list or a map, and `(kind)` for the objects of one kind. */
  readonly members: Record<string, number>
}

/** `file` exports the type `AppApi`. */
export function responseTypesOf(file: string): ResponseTypes {
  const program = ts.createProgram([file], {
    strict: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ESNext,
    lib: ['lib.esnext.d.ts'],
    types: [],
  })
  const checker = program.getTypeChecker()
  const shapes: Shape[] = []
  const indexes = new Map<string, number>()
  const numbers = new Map<ts.Type, number>()
  const numberOf = (type: ts.Type): number => numbers.get(type) ?? numbers.set(type, numbers.size).size - 1
  const alternativesOf = (type: ts.Type): ts.Type[] => (type.isUnion() ? type.types : [type])

  function nameOf(type: ts.Type): string {
    if (type.isStringLiteral()) return JSON.stringify(type.value)
    const parts = type.isIntersection() ? type.types : [type]
    const primitive = primitives.find(([, flags]) => parts.some((part) => part.flags & flags))
    return primitive?.[0] ?? (checker.isArrayLikeType(type) ? 'list' : 'object')
  }

  function memberOf(type: ts.Type, key: string): ts.Type {
    const property = type.getProperty(key)
    return property ? checker.getTypeOfSymbol(property) : checker.getUndefinedType()
  }

  const kindsOf = (type: ts.Type): string[] =>
    alternativesOf(memberOf(type, 'kind')).flatMap((kind) => (kind.isStringLiteral() ? kind.value : []))

  function describe(union: readonly ts.Type[], isOneKind = false): number {
    const types = [...new Set(union.flatMap(alternativesOf))].filter(
      ({ flags }) => !(flags & ts.TypeFlags.Never),
    )
    const identity = `${isOneKind} ${types
      .map(numberOf)
      .sort((a, b) => a - b)
      .join()}`
    if (indexes.has(identity)) return indexes.get(identity)!
    const members: Shape['members'] = {}
    indexes.set(identity, shapes.push({ types: [...new Set(types.map(nameOf))].sort(), members }) - 1)
    const objects = types.filter((type) => nameOf(type) === 'object')
    const items = types
      .filter((type) => ['object', 'list'].includes(nameOf(type)))
      .flatMap((type) => checker.getIndexInfosOfType(type).map((index) => index.type))
    if (items.length > 0) members['[]'] = describe(items)
    // A new kind lacks the keys of the others, which breaks no program.
    if (!isOneKind)
      for (const kind of new Set(objects.flatMap(kindsOf)))
        members[`(${kind})`] = describe(
          objects.filter((type) => kindsOf(type).includes(kind)),
          true,
        )
    const plain = objects.filter((type) => isOneKind || kindsOf(type).length === 0)
    for (const key of new Set(plain.flatMap((type) => type.getProperties().map(({ name }) => name))))
      if (!isOneKind || key !== 'kind')
        members[`.${key}`] = describe(plain.map((type) => memberOf(type, key)))
    return indexes.get(identity)!
  }

  const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!)
  const api = checker.getDeclaredTypeOfSymbol(exported.find(({ name }) => name === 'AppApi')!)
  const routes = api.getProperties().map(({ name }) => {
    const response = checker.getAwaitedType(memberOf(api, name).getCallSignatures()[0]!.getReturnType())!
    return [name, describe([response])] as const
  })
  return { routes: Object.fromEntries(routes), shapes }
}

const primitives = Object.entries({
  string: ts.TypeFlags.StringLike,
  number: ts.TypeFlags.NumberLike,
  boolean: ts.TypeFlags.BooleanLike,
  null: ts.TypeFlags.Null,
  absent: ts.TypeFlags.VoidLike,
  any: ts.TypeFlags.Any | ts.TypeFlags.Unknown,
})

/**
 * The changes that can break a program: a route, key, kind or named value is gone, or a value may have another type. A type
 * that several responses share is reported at its shortest path.
 */
export function breakingChanges(released: ResponseTypes, current: ResponseTypes): string[] {
  const changes: string[] = []
  const compared = new Set<string>()
  const queue = Object.entries(released.routes).map(([path, from]) => ({
    path,
    from,
    to: current.routes[path],
  }))
  for (const { path, from, to } of queue) {
    const before = released.shapes[from]!
    if (to === undefined) {
      changes.push(`${path} is gone`)
      continue
    }
    // No program depends on a response that was empty, or that could be anything.
    if (before.types.includes('any') || before.types.join() === 'absent') continue
    const now = current.shapes[to]!
    const [typesBefore, typesNow] = [jsonTypesOf(before), jsonTypesOf(now)]
    if (typesNow.some((type) => !typesBefore.includes(type)))
      changes.push(`${path}: ${typesBefore.join(' | ')} -> ${typesNow.join(' | ')}`)
    else if (
      !now.types.includes('string') &&
      before.types.some((type) => type.startsWith('"') && !now.types.includes(type))
    )
      changes.push(`${path} has lost a value`)
    if (compared.has(`${from} ${to}`)) continue
    compared.add(`${from} ${to}`)
    const kinds = Object.entries(now.members).flatMap(([key, index]) =>
      key.startsWith('(') ? current.shapes[index]! : [],
    )
    for (const [key, member] of Object.entries(before.members))
      // An object that has since gained a `kind` must have its keys in every kind.
      for (const { members } of key in now.members || kinds.length === 0 ? [now] : kinds)
        queue.push({ path: path + key, from: member, to: members[key] })
  }
  return [...new Set(changes)]
}

function jsonTypesOf({ types }: Shape): string[] {
  return [...new Set(types.map((type) => (type.startsWith('"') ? 'string' : type)))].sort()
}

/** Verifies a saved play: every move is possible, every question has an answer, and every claim holds. */
import { canonicalJson } from '../base/canonical-json.ts'
import type { Json } from '../base/json.ts'
import { singleMoves, type MadeMove } from '../lab/board/board.ts'
import type { Claims, SavedPlay } from '../lab/board/saved-play.ts'
import { movedKeys, type RingPicture } from '../model/display/ring-picture.ts'
import { rulesOf } from '../protocol/_parts/guide.ts'
import { protocolOf } from '../protocol/protocol-of.ts'
import { problemAt, textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { questionBefore } from './ask.ts'
import { violationsOf } from './goal.ts'
import { Play, playMoves } from './play.ts'
import { replay, scriptMoves, withSwitches } from './replay.ts'

/** Each problem begins with its path in the play. An impossible move ends the list. */
export function scriptProblems(saved: SavedPlay): CatalogueText[] {
  const play = new Play(saved)
  const opening = openingProblem(play)
  if (opening !== null) return [opening]
  const rules = rulesOf(protocolOf(saved.experiment)).map(({ id }) => id)
  const problems: CatalogueText[] = []
  if (saved.script[0]?.moves.length)
    problems.push(problemAt('script[0].moves', textFor('play.startHasMoves')))
  for (const [index, step] of saved.script.entries()) {
    const path = `script[${index}]`
    const count = play.moves.length
    const impossible = impossibleAmong(play, step.moves, `${path}.moves`)
    if (impossible.length > 0) return [...problems, ...impossible]
    problems.push(
      ...claimProblems(step.claims, play, play.moves.slice(count), path),
      ...step.rules.flatMap((rule) => unknownChoice(`${path}.rules`, rule, rules)),
    )
    if (step.ask !== undefined && (step.moves.length === 0 || questionBefore(saved, index) === null))
      problems.push(problemAt(`${path}.ask`, textFor('play.nothingToAsk')))
    if (step.aside !== undefined) {
      const copy = playMoves(saved, scriptMoves(saved, index))
      problems.push(...impossibleAmong(copy, step.aside.moves, `${path}.aside.moves`))
    }
  }
  return [...problems, ...ruleOffProblems(saved)]
}

export function openingProblem({ rules, openingProblem: index }: Play): CatalogueText | null {
  if (index === null) return null
  const before = new Play({ ...rules, opening: rules.opening.slice(0, index) })
  return problemAt(`opening[${index}]`, notPossible(rules.opening[index]!, before))
}

export function notPossible(move: string, play: Play): CatalogueText {
  const moves = play.legalMoves().map(({ text }) => text)
  return textFor('puzzle.notPossible', { move, moves: moves.join('; ') || textFor('validation.none') })
}

/** Makes the moves up to the first impossible one. */
export function impossibleAmong(play: Play, moves: readonly string[], path: string): CatalogueText[] {
  const index = moves.findIndex((move) => play.take(move) === null)
  return index === -1 ? [] : [problemAt(`${path}[${index}]`, notPossible(moves[index]!, play))]
}

function ruleOffProblems(saved: SavedPlay): CatalogueText[] {
  if (saved.ruleOff === undefined) return []
  const { rule, claims } = saved.ruleOff
  const switches = rulesOf(protocolOf(saved.experiment)).flatMap(({ id, change }) => (change ? id : []))
  if (!switches.includes(rule)) return unknownChoice('ruleOff.rule', rule, switches)
  const { play, failure } = replay(withSwitches(saved, [rule]), scriptMoves(saved))
  if (failure === null) return claimProblems(claims, play, play.moves, 'ruleOff')
  return [problemAt('ruleOff', textFor('play.nodeFailed', { move: failure.move, message: failure.message }))]
}

function unknownChoice(path: string, name: string, known: readonly string[]): CatalogueText[] {
  const values = { input: JSON.stringify(name), options: known.join(', ') }
  return known.includes(name) ? [] : [problemAt(path, textFor('validation.unknownChoice', values))]
}

/** The claims that do not hold at the play's position. Reasons are looked for in the moves `made`. */
export function claimProblems(
  claims: Claims,
  play: Play,
  made: readonly MadeMove[],
  path: string,
): CatalogueText[] {
  const subjects = claimSubjects(play, made)
  return Object.entries(claims).flatMap(([name, claimed]) => {
    const [subject = '', ...members] = name.split('.')
    const place = `${path}.claims.${name}`
    if (!Object.hasOwn(subjects, subject)) return unknownChoice(place, subject, Object.keys(subjects))
    // A node often gives several reasons for one message, and a claim may name any of them.
    const isReason = members.join() === 'reason'
    const value = valueAt(subjects[subject], isReason ? ['reasons'] : members)
    if (isReason && Array.isArray(value) && value.includes(claimed)) return []
    const [actual, expected] = [canonicalJson(value), canonicalJson(claimed)]
    return actual === expected ? [] : problemAt(place, textFor('play.falseClaim', { actual, expected }))
  })
}

/** The values that claims can name, by the first part of their path. */
function claimSubjects(play: Play, made: readonly MadeMove[]): { readonly [name: string]: unknown } {
  const { nodes, clients, messages, facts, ring } = play.position
  const reasons = singleMoves(made).flatMap((move) => move.reasons)
  const saidBy = (address: string): object => {
    const own = reasons.filter(({ node }) => node === address)
    const operands = Object.fromEntries(own.flatMap(({ text }) => Object.entries(text.values)))
    return { reasons: own.map(({ id }) => id), operands }
  }
  const ofNodes = nodes.map(({ node, up, view }): [string, object] => {
    const labelled = (view?.facts ?? []).map(({ label, value }): [string, string] => [
      label.split('.').at(-1)!,
      value,
    ])
    const fact = Object.fromEntries(labelled)
    return [node, { ...view, up, fact, disk: play.diskOf(node), ...saidBy(node) }]
  })
  const ofClients = clients.map(({ client, operations }): [string, object] => {
    const latest = operations.at(-1)
    const result = latest === undefined ? {} : { outcome: latest.outcome ?? 'pending', value: latest.value }
    return [client, { ...result, ...saidBy(client) }]
  })
  return {
    ...Object.fromEntries([...ofNodes, ...ofClients]),
    inFlight: (name?: string): number =>
      messages.filter(
        ({ from, to, message }) => name === undefined || name === `${from}>${to} ${message.type}`,
      ).length,
    facts: facts.map(({ id }) => id),
    ...(ring !== undefined && { ring: ringSubjects(ring) }),
    violated: violationsOf(play).map(({ check }) => check),
  }
}

/** Keys by their state and their owner, and the owners' shares in whole percent. */
function ringSubjects(ring: RingPicture): object {
  const { keys, servers } = ring
  const namesOf = (some: RingPicture['keys']): string[] => some.map(({ name }) => name)
  const owners = servers.filter(({ isOwner }) => isOwner)
  const states = ['transit', 'unavailable', 'lost', 'ownerless']
  return {
    ...Object.fromEntries(
      states.map((wanted) => [wanted, namesOf(keys.filter(({ state }) => state === wanted))]),
    ),
    moved: Object.fromEntries(movedKeys(ring).map(({ name, from, owner }) => [name, `${from}>${owner}`])),
    keys: Object.fromEntries(
      owners.map(({ node }) => [node, namesOf(keys.filter(({ owner }) => owner === node))]),
    ),
    shares: Object.fromEntries(owners.map(({ node, share }) => [node, Math.round(100 * share)])),
    reads: Object.fromEntries(owners.map(({ node, reads }) => [node, reads])),
  }
}

/** Null if there is no such member. A function takes the rest of the path. */
function valueAt(value: unknown, path: readonly string[]): Json {
  if (typeof value === 'function') return (value as (name?: string) => Json)(path[0])
  const [name, ...rest] = path
  if (name === undefined) return (value ?? null) as Json
  if (value instanceof Map) return valueAt(value.get(name) ?? value.get(Number(name)), rest)
  return typeof value === 'object' && value !== null ? valueAt(Reflect.get(value, name), rest) : null
}

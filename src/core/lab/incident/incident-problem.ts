/** Validates a well-formed incident against its experiment. */
import { clientChecks } from '../../check/run/check-names.ts'
import { growthProblem } from '../../experiment/added-nodes.ts'
import { configProblem } from '../../experiment/validation/config-problem.ts'
import { formatNodeRange } from '../../experiment/validation/fault-problem.ts'
import { runningConfigProblem } from '../../experiment/validation/settings-change-problem.ts'
import { nodeIds, type NodeId } from '../../model/identity.ts'
import type { AdminCommand } from '../../model/input.ts'
import { traitsOf } from '../../model/intervention.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { problemAt, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { placeholdersIn } from '../run/facts.ts'
import { isAllowed } from './actions.ts'
import type { IncidentStep } from './incident.ts'
import { attemptFactNames } from './ways.ts'

type Problems = Generator<CatalogueText>

/** The first problem, with its path in the step, or null. */
export function incidentProblem(step: IncidentStep): CatalogueText | null {
  for (const problemsOf of [scheduleProblems, nodeProblems, actionProblems, goalProblems, wayProblems]) {
    const [problem] = problemsOf(step)
    if (problem !== undefined) return problem
  }
  return null
}

function at(path: string, key: string, values: CatalogueText['values'] = {}): CatalogueText {
  return problemAt(path, textFor(`labFile.incident.${key}`, values))
}

/** The opening is certain only if the whole schedule is explicit, and lies in the simulated part. */
function* scheduleProblems({ experiment, incident: { calledAtMs, causes } }: IncidentStep): Problems {
  const { faults, deeds = [] } = experiment
  if (experiment.deadlineMs === undefined) yield at('experiment.deadlineMs', 'needsDeadline')
  if (experiment.recording !== 'full') yield at('experiment.recording', 'unsupported')
  for (const field of ['storm', 'supervisor', 'budget', 'liveness'] as const)
    if (experiment[field]) yield at(`experiment.${field}`, 'unsupported')
  for (const [index, { kind, atMs, untilMs }] of faults.entries()) {
    if (kind === 'random-failures') yield at(`experiment.faults[${index}]`, 'unsupported')
    if ((untilMs ?? atMs) >= calledAtMs) yield at(`experiment.faults[${index}]`, 'afterCall', { calledAtMs })
  }
  for (const [index, { kind, atMs }] of deeds.entries()) {
    if (!traitsOf({ kind }).inIncident.canOpen) yield at(`experiment.deeds[${index}]`, 'unsupported')
    if (atMs >= calledAtMs) yield at(`experiment.deeds[${index}]`, 'afterCall', { calledAtMs })
  }
  for (const [index, { fault }] of causes.entries())
    if (fault >= faults.length)
      yield at(`incident.causes[${index}].fault`, 'unknownFault', { count: faults.length })
}

function* nodeProblems({ experiment, incident }: IncidentStep): Problems {
  for (const field of ['gone', 'shuffled'] as const)
    for (const [index, node] of incident[field].entries()) {
      yield* unknownNode(`incident.${field}`, node, experiment.nodes)
      if (incident[field].indexOf(node) < index) yield at(`incident.${field}`, 'twice', { name: node })
    }
  for (const [index, node] of incident.gone.entries())
    if (!experiment.faults.some((one) => one.kind === 'crash' && one.target === node && one.untilMs === null))
      yield at(`incident.gone[${index}]`, 'goneWithoutCrash', { node })
}

function* unknownNode(path: string, node: NodeId, count: number): Problems {
  const nodes = nodeIds(count)
  if (!nodes.includes(node))
    yield problemAt(path, textFor('experiment.unknownNode', { node, nodes: formatNodeRange(nodes) }))
}

const commandsOfActions = new Map<string, AdminCommand['kind']>([
  ['promote', 'promote'],
  ['make-leader', 'transferLeadership'],
  ['remove', 'removeMember'],
])

function* actionProblems({ experiment, incident: { actions, settings } }: IncidentStep): Problems {
  const info = protocolInfoOf(experiment)
  for (const [index, action] of actions.entries()) {
    const command = commandsOfActions.get(action)
    const isSupported =
      action === 'add-node'
        ? growthProblem(experiment, info) === null
        : command === undefined || info.administers?.includes(command) === true
    if (!isSupported)
      yield at(`incident.actions[${index}]`, 'impossibleAction', { action, protocol: info.id })
    if (actions.indexOf(action) < index) yield at('incident.actions', 'twice', { name: action })
  }
  for (const [index, { setting, values }] of settings.entries())
    for (const value of values) {
      const change = { [setting]: value }
      // A user's protocol runs only in the sandbox.
      const problem =
        experiment.code === undefined
          ? runningConfigProblem(experiment, Infinity, change)
          : configProblem({ ...experiment, config: { ...experiment.config, ...change } }, info)
      if (problem !== null) yield problemAt(`incident.settings[${index}]`, problem)
    }
}

function* goalProblems({ experiment, incident: { goals } }: IncidentStep): Problems {
  const workload = experiment.workload.kind
  const applicable = clientChecks({ workload })
  if (workload === 'custom') yield at('experiment.workload.kind', 'unsupported')
  if (!goals.some(({ kind }) => kind === 'served')) yield at('incident.goals', 'needsServed')
  for (const [index, goal] of goals.entries()) {
    if (goal.kind === 'kept' && workload !== 'set') yield at(`incident.goals[${index}].kind`, 'keptNeedsSet')
    if (goal.kind === 'guarantee' && !applicable.includes(goal.check))
      yield problemAt(
        `incident.goals[${index}].check`,
        textFor('labFile.inapplicableCheck', { check: goal.check, applicable: applicable.join(', ') }),
      )
  }
}

function* wayProblems({ experiment, incident }: IncidentStep): Problems {
  if (!incident.ways.some(({ outcome }) => outcome === 'repaired')) yield at('incident.ways', 'needsRepair')
  for (const [index, { actions, text }] of incident.ways.entries()) {
    const path = `incident.ways[${index}]`
    let nodeCount = experiment.nodes
    for (const [position, action] of actions.entries()) {
      if (action.kind === 'drill' || !isAllowed(incident, action))
        yield at(`${path}.actions[${position}]`, 'notOffered')
      if (action.kind === 'add-node') nodeCount++
      if ('node' in action) yield* unknownNode(`${path}.actions[${position}].node`, action.node, nodeCount)
    }
    for (const fact of Object.values(text).flatMap(placeholdersIn))
      if (!attemptFactNames.includes(fact))
        yield problemAt(
          `${path}.text`,
          textFor('labFile.unknownFact', { fact, known: attemptFactNames.join(', ') }),
        )
  }
}

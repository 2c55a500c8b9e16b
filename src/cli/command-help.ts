/** The parts of `--help` that commander lacks: groups by task, exit codes and examples. */
import type { Command } from 'commander'

interface CommandHelp {
  /** One line for the overview. */
  readonly summary: string
  /** The meaning of each exit code other than 1, where 0 is not the only one. */
  readonly exits?: string
  /** A test runs them in the order of this table in one folder, so later ones may use the files of earlier ones. */
  readonly examples: readonly string[]
}

export interface Translation {
  /** Translates a heading, a summary or a line of exit codes. */
  readonly translateText: (english: string) => string
  readonly notes: { readonly [command: string]: string }
}

const verdictExits = '0 all checks held, 2 a violation, 3 an unknown verdict'

export const helpGroups: { readonly [heading: string]: { readonly [command: string]: CommandHelp } } = {
  'Commands to run experiments:': {
    run: {
      summary: 'Run an experiment or a preset and check it',
      exits: verdictExits,
      examples: [
        'run leader-dies --driver simulated --duration 6s --out run.faultline',
        'run lost-write --driver simulated --duration 6s --out lost.faultline  # exits with 2',
      ],
    },
    presets: { summary: 'List the presets', examples: ['presets'] },
    protocols: { summary: 'List the protocols, their settings and injected bugs', examples: ['protocols'] },
    schema: { summary: 'Print the JSON Schema of experiments or labs', examples: ['schema > schema.json'] },
    serve: { summary: 'Open the app in a browser', examples: ['serve --open  # runs until stopped'] },
  },
  'Commands to inspect and debug a run:': {
    report: {
      summary: 'Export a report or the history',
      examples: ['report run.faultline --out report.html'],
    },
    moment: {
      summary: 'Show the state of every node at one time',
      examples: ['moment run.faultline --at 4.2s'],
    },
    causes: {
      summary: 'Show the causes and effects of an event',
      examples: ['causes run.faultline --at 5s'],
    },
    replay: {
      summary: 'Replay a run and compare the traces',
      exits: '0 the traces are equal, 2 they differ',
      examples: ['replay run.faultline'],
    },
    branch: {
      summary: 'Continue a run from one time with a change',
      exits: verdictExits,
      examples: ['branch run.faultline --at 3s --with change.json --out branch.faultline'],
    },
    branches: { summary: 'List the branches of a run', examples: ['branches run.faultline'] },
    compare: { summary: 'Compare two runs', examples: ['compare run.faultline branch.faultline'] },
    shrink: {
      summary: 'Minimise a run with a violation',
      examples: ['shrink lost.faultline --out smallest.faultline'],
    },
    explore: {
      summary: 'Search the next events for a violation',
      exits: '0 no violation is reachable, 2 a counterexample, 3 the search hit a limit',
      examples: ['explore run.faultline --at 4.2s --steps 3'],
    },
    recover: {
      summary: 'Recover the trace of a killed run',
      examples: ['recover run.ID.PID.partial  # needs a killed run'],
    },
  },
  'Commands for your own protocol:': {
    init: { summary: 'Write a starter protocol', examples: ['init register.ts'] },
    test: {
      summary: 'Test a protocol file under random faults',
      exits: verdictExits,
      examples: ['test register.ts --seeds 10', 'test register.ts --watch  # runs until stopped'],
    },
  },
  'Commands to run many seeds:': {
    campaign: {
      summary: 'Run an experiment over seeds and a grid of settings',
      exits: `${verdictExits}, 130 interrupted`,
      examples: ['campaign leader-dies --seeds 1..5 --grid loss=0,5% --out loss.campaign'],
    },
    'campaign-worker': {
      summary: 'Run campaign jobs from a Redis queue',
      examples: ['campaign-worker --queue redis://localhost:6379  # needs Redis'],
    },
    storms: {
      summary: 'Test the protocols under random fault schedules',
      exits: '0 no violation, 2 a violation',
      examples: ['storms raft pbft --seeds 10'],
    },
    storm: {
      summary: 'Replay one random fault schedule',
      exits: '0 no violation, 2 a violation',
      examples: ['storm raft 192'],
    },
    detection: {
      summary: 'Measure which check catches which injected bug',
      exits: '0 every bug was caught without a false alarm, 2 otherwise',
      examples: ['detection raft --out detection.md  # takes minutes'],
    },
    detectors: {
      summary: 'Measure failure detectors against their closed forms',
      examples: ['detectors --nodes 5,10 --loss 0,5% --seeds 3'],
    },
    theory: {
      summary: 'Compare a closed form with simulated runs',
      examples: ['theory', 'theory availability --set n=5 --set p=0.9 --measure --seeds 200'],
    },
  },
  'Commands to test real processes:': {
    maelstrom: { summary: 'Test a Maelstrom node program', examples: ['maelstrom test --help'] },
    'maelstrom test': {
      summary: 'Run a program under a workload and check it',
      exits: verdictExits,
      examples: [
        'maelstrom test -w broadcast --bin ./node --node-count 5 --time-limit 20 --rate 10 --nemesis partition  # needs a program',
      ],
    },
    'maelstrom serve': {
      summary: 'Open the latest test in a browser',
      examples: ['maelstrom serve --open  # runs until stopped'],
    },
  },
  'Commands to check histories:': {
    check: {
      summary: 'Check a history for linearizability and other guarantees',
      exits: verdictExits,
      examples: ['check history.edn --model register'],
    },
    convert: {
      summary: 'Convert a history to another format',
      examples: ['convert history.edn history.jsonl'],
    },
    models: { summary: 'List the models and their checks', examples: ['models'] },
  },
  'Commands for teaching:': {
    labs: { summary: 'List, validate and grade labs', examples: ['labs'] },
    'labs check': {
      summary: 'Grade submissions',
      exits: '0 everyone passed, 2 someone did not',
      examples: ['labs check class --csv > grades.csv'],
    },
    'labs check-file': {
      summary: 'Validate a lab that you wrote',
      examples: ['labs check-file my-lab'],
    },
  },
}

/** The text below the options, by command. */
const notes: Translation['notes'] = {
  causes: `Events are numbered from 1. The numbers appear in counterexamples (\`run --json\`), in the output of \`replay\` and \`compare\`,
and beside the messages in flight that \`moment\` lists.`,
  explore: `The search tries every order of message deliveries and losses, timers, restarts, and the ends of partitions and pauses.
Clients send no new requests, and every write is durable at once.`,
  campaign: `A setting is any path in the experiment, such as nodes, config.electionTimeoutMs, workload.clients or faults[0].atMs.
loss (percent) and delay (milliseconds) apply to all links for the whole run. Every seed runs with every combination.`,
  branch: `The change is a JSON object with any of these fields. Times are milliseconds since the start of the run; an optional time
defaults to the time of the branch.
  faults      replaces all faults that have not started yet; [] removes them
              [{"kind": "crash", "target": "n2", "atMs": 3000, "untilMs": 4000}]
  config      new protocol settings for all nodes: {"heartbeatMs": 40}
  mutant      the bug to inject into all nodes; null removes it
  operations  extra client operations: [{"client": "c1", "operation": {"f": "write", "key": "x", "value": 7}}]
  messages    interventions on one message in flight ("message": its number, as \`faultline moment\` shows it) or on future
              ones ("next": type, from, to, members, skip, count; a count of null means all)
              [{"message": 812, "how": {"kind": "drop"}},
               {"atMs": 2500, "next": {"type": "AppendEntries", "to": "n3"}, "how": {"kind": "delay", "byMs": 40}}]
              kinds: hold, deliver, drop, delay (byMs), double (a duplicate, afterMs), edit (members: new field values)
  timers      pending timers to fire: [{"node": "n2", "timer": "election"}]`,
}

/** Every command below `program`, with its name as it is typed: `run`, `labs check`. */
export function commandsOf(program: Command, prefix = ''): [name: string, command: Command][] {
  return program.commands.flatMap((command): [string, Command][] => [
    [prefix + command.name(), command],
    ...commandsOf(command, `${prefix}${command.name()} `),
  ])
}

/** `translation` is null for English. */
export function addHelp(program: Command, translation: Translation | null): void {
  const translate = translation?.translateText ?? ((english: string) => english)
  const commands = new Map(commandsOf(program))
  for (const [heading, group] of Object.entries(helpGroups))
    for (const [name, { summary, exits, examples }] of Object.entries(group)) {
      const command = commands.get(name)?.summary(translate(summary))
      if (command?.parent === program) command.helpGroup(heading)
      const sections = [
        (translation?.notes ?? notes)[name],
        exits && `${translate('Exit codes:')}\n  ${translate(exits)}\n  ${translate('1 bad input')}`,
        [translate('Examples:'), ...examples.map((example) => `  $ faultline ${example}`)].join('\n'),
      ]
      command?.addHelpText('after', `\n${sections.filter(Boolean).join('\n\n')}`)
    }
  program
    .configureHelp({ ...program.configureHelp(), subcommandTerm: (command) => command.name() })
    .commandsGroup('Commands for help:')
    .helpCommand('help [command]', translate('Show the options and examples of a command'))
}

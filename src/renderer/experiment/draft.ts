import { defineStore } from 'pinia'
import { computed, ref, shallowRef } from 'vue'
import { experimentDefaults, type Experiment } from '../../core/experiment/experiment.ts'
import type { Fault } from '../../core/model/fault.ts'
import { cards } from '../../core/protocol/cards.ts'
import type { Card, ConfigValue } from '../../core/protocol/contract.ts'
import type { ClientPolicy } from '../../core/workload/policy/client-policy.ts'
import { workloadDefaults, type WorkloadSettings } from '../../core/workload/workload.ts'
import { lab } from '../api/lab.ts'
import { useSettings } from '../shell/settings.ts'

/** The experiment that the editor shows and Run starts. Replaced as a whole on every change. */
export const useDraft = defineStore('draft', () => {
  const settings = useSettings()
  const written = shallowRef<Experiment>(blank(cards[0]))
  /** A lab without live nodes carries out in virtual time what was written for them. */
  const experiment = computed((): Experiment => {
    const { drivers } = settings
    return drivers.includes(written.value.driver) ? written.value : { ...written.value, driver: drivers[0]! }
  })
  /** What the lab said against it when it was last tried. */
  const problem = ref<string | null>(null)
  const protocol = computed(() => cards.find(({ id }) => id === experiment.value.protocol) ?? null)

  function set(change: Partial<Experiment>): void {
    written.value = { ...written.value, ...change }
    problem.value = null
  }

  function setWorkload(change: Partial<WorkloadSettings>): void {
    set({ workload: { ...experiment.value.workload, ...change } })
  }

  function setPolicy(change: Partial<ClientPolicy>): void {
    setWorkload({ policy: { ...experiment.value.workload.policy, ...change } })
  }

  function setConfig(name: string, value: ConfigValue): void {
    set({ config: { ...experiment.value.config, [name]: value } })
  }

  /** Null: the default, which follows from the latency without faults. */
  function setDeadline(deadlineMs: number | null): void {
    const { deadlineMs: _replaced, ...rest } = written.value
    load(deadlineMs === null ? rest : { ...rest, deadlineMs })
  }

  /** Another protocol brings its own defaults; what the person chose of the rest stays. */
  function setProtocol(id: string): void {
    const fresh = blank(cards.find((one) => one.id === id))
    const { seed, durationSeconds, driver } = experiment.value
    set({ ...fresh, seed, durationSeconds, driver })
  }

  function addFault(fault: Fault): void {
    set({ faults: [...experiment.value.faults, fault].sort((a, b) => a.atMs - b.atMs) })
  }

  function removeFault(index: number): void {
    set({ faults: experiment.value.faults.filter((_, i) => i !== index) })
  }

  function load(other: Experiment): void {
    written.value = other
    problem.value = null
  }

  /** Reads an experiment file; a refusal becomes `problem` and changes nothing. */
  async function open(text: string): Promise<boolean> {
    try {
      load(await lab().request('experiments.parse', text))
      return true
    } catch (refusal) {
      problem.value = refusal instanceof Error ? refusal.message : String(refusal)
      return false
    }
  }

  const edits = { set, setWorkload, setPolicy, setConfig, setProtocol, addFault, removeFault, load, open }
  return { experiment, problem, protocol, setDeadline, ...edits }
})

function blank(protocol: Card | undefined): Experiment {
  return {
    ...experimentDefaults,
    name: '',
    protocol: protocol?.id ?? '',
    nodes: protocol?.nodeCount.default ?? 5,
    workload: { ...workloadDefaults, kind: protocol?.workloads[0] ?? 'register' },
  }
}

/** Keeps the positions of the cluster's badges and buttons up to date. `node-parts.ts` computes them. */
import { computed, type ComputedRef, type Ref } from 'vue'
import type { Box } from '../../../../core/diagram/geometry.ts'
import { stable } from '../../../kit/stable.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import { useDemonstration } from '../../../stores/run/cluster/demonstration.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import { useNavigation } from '../../../stores/ui/navigation.ts'
import { placeParts, wallButtonBoxes, type PlacedParts } from '../nodes/node-parts.ts'
import type { NodeLook } from '../nodes/use-node-looks.ts'
import type { Topology } from '../graph/use-topology.ts'

export interface StageParts {
  readonly nodes: ComputedRef<PlacedParts['nodes']>
  readonly covered: ComputedRef<PlacedParts['covered']>
  readonly avoided: ComputedRef<PlacedParts['avoided']>
  readonly wallButtons: ComputedRef<readonly Box[]>
  /** A lab or a demonstration is open. It may refer to any detail, so all are shown without hovering. */
  readonly isTaught: ComputedRef<boolean>
}

export function useStageParts(
  { layout }: Topology,
  looks: Readonly<Ref<ReadonlyMap<string, NodeLook>>>,
): StageParts {
  const workbench = useWorkbench()
  const navigation = useNavigation()
  const demonstration = useDemonstration()
  const labs = useLabs()

  const isTaught = computed(() => navigation.runAccess === 'guided' || demonstration.shown !== null)
  // The leader has a permanent Crash button while the cluster is healthy, and always in a lab.
  // In homework it would be a hint.
  const offersCrash = computed(() =>
    navigation.runAccess === 'guided' ? !labs.isHomework : workbench.faults.length === 0,
  )
  const wallButtons = computed(() => wallButtonBoxes(layout.value))
  const placed = computed(() =>
    placeParts(looks.value, layout.value, { offersCrash: offersCrash.value, wallButtons: wallButtons.value }),
  )
  return {
    nodes: stable(() => placed.value.nodes),
    covered: stable(() => placed.value.covered),
    avoided: stable(() => placed.value.avoided),
    wallButtons,
    isTaught,
  }
}

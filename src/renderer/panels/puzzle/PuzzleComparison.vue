<script setup lang="ts">
import { computed } from 'vue'
import type { Position, PuzzleReplay, PuzzleStep } from '../../../core/lab/puzzle.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { factsCard } from '../../../core/model/node-card.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text.ts'
import { effectLines, moveText, settingsLabel } from './puzzle-text.ts'
import PuzzleClient from './PuzzleClient.vue'
import PuzzleNode from './PuzzleNode.vue'

/** One move of a win, beside the same move on the correct protocol. The model is the move's number, from 1. */
const { step, replay } = defineProps<{
  step: PuzzleStep
  replay: PuzzleReplay
  idleNodes: readonly NodeId[]
}>()
const number = defineModel<number>({ required: true })

const protocol = computed(() => protocolInfoOf(step.experiment))
const frame = computed(() => replay.frames[number.value - 1]!)
/** A protocol without an injected bug is not incorrect, so the other side is named by its settings. */
const correctTitle = computed(() =>
  step.experiment.mutant === null
    ? t('board.otherSettings', { settings: settingsLabel(protocol.value, step.correct?.config ?? {}) })
    : t('board.correct'),
)
/** The key of each node's tag. States may differ before the move that the question asks for. */
const tags = computed(() => {
  const { card = factsCard } = protocol.value
  const shown = ({ up, view }: Position['nodes'][number]): string =>
    JSON.stringify(up && view !== null ? [view.role, view.epoch, card(view), view.store] : null)
  const { played, correct } = frame.value
  const acting = number.value === replay.differsAt ? replay.differingNodes : []
  return new Map([
    ...played.position.nodes
      .filter((status, i) => shown(status) !== shown(correct.position.nodes[i]!))
      .map(({ node }): [NodeId, string] => [node, 'board.otherState']),
    ...acting.map((node): [NodeId, string] => [node, 'board.actsDifferently']),
  ])
})
const sides = computed(() => {
  const { played, correct } = frame.value
  const [playedLines, correctLines] = [played, correct].map(({ move, events, position }) =>
    move === null
      ? [t('board.impossible')]
      : effectLines(protocol.value, events, step.hidden, position.clients),
  ) as [string[], string[]]
  return [
    {
      name: 'played',
      title: t('board.played'),
      position: played.position,
      lines: playedLines,
      others: correctLines,
    },
    {
      name: 'correct',
      title: correctTitle.value,
      position: correct.position,
      lines: correctLines,
      others: playedLines,
    },
  ]
})

function go(by: number): void {
  number.value = Math.min(replay.frames.length, Math.max(1, number.value + by))
}
</script>

<template>
  <div class="comparison" data-testid="puzzle-comparison">
    <p class="stepper">
      <button class="button" type="button" :aria-disabled="number === 1" @click="go(-1)">
        <Icon name="back" />{{ t('board.previous') }}
      </button>
      <span class="now" role="status">
        <strong>{{ t('board.frame', { number, count: replay.frames.length }) }}</strong>
        {{ moveText(protocol, frame.played.move) }}
      </span>
      <button class="button" type="button" :aria-disabled="number === replay.frames.length" @click="go(1)">
        {{ t('board.next') }}<Icon name="next" />
      </button>
    </p>
    <section v-for="{ name, title, position, lines, others } in sides" :key="name" class="side" :class="name">
      <h2><Icon :name="name === 'played' ? 'bolt' : 'check'" />{{ title }}</h2>
      <ul class="lines">
        <li v-for="line in lines" :key="line" :class="{ own: !others.includes(line) }">{{ line }}</li>
      </ul>
      <div class="cards">
        <PuzzleNode
          v-for="status in position.nodes.filter(({ node }) => !idleNodes.includes(node))"
          :key="status.node"
          v-bind="{ step, status }"
          :class="{
            tagged: tags.has(status.node),
            differing: tags.get(status.node) === 'board.actsDifferently',
          }"
        >
          <strong v-if="tags.has(status.node)" class="tag small">{{ t(tags.get(status.node)!) }}</strong>
        </PuzzleNode>
        <PuzzleClient v-for="state in position.clients" :key="state.client" class="wide" :state="state" />
      </div>
    </section>
  </div>
</template>

<style scoped>
.comparison {
  display: grid;
  grid-template: auto auto auto 1fr / repeat(2, minmax(0, 1fr));
  gap: 8px 16px;
  overflow: auto;
  padding: 4px 20px 16px;
}

.stepper {
  display: flex;
  grid-column: 1 / -1;
  align-items: center;
  gap: 12px;
}

.stepper [aria-disabled='true'] {
  border-color: var(--line);
  color: var(--text-faint);
  cursor: default;
}

.now {
  flex: 1;
  text-align: center;
}

.now strong {
  margin-right: 8px;
}

.side {
  display: grid;
  grid-row: span 3;
  grid-template-rows: subgrid;
  padding: 10px 12px;
  border: 1px solid var(--line);
  border-top: 3px solid var(--tone);
  border-radius: 8px;

  --tone: var(--fault);
}

.correct {
  --tone: var(--ok);
}

h2 {
  display: flex;
  align-items: center;
  gap: 6px;
  color: var(--tone);
  font-size: 15px;
  line-height: 20px;
}

.lines li {
  margin-bottom: 2px;
  padding: 2px 8px;
  border-left: 3px solid transparent;
}

.lines .own {
  border-color: var(--tone);
  background: var(--raised);
  font-weight: 600;
}

.cards {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(190px, 1fr));
  align-content: start;
  gap: 10px 6px;
}

.tagged {
  position: relative;
}

.cards .differing {
  border-color: var(--tone);
}

.tag {
  position: absolute;
  top: -8px;
  right: 8px;
  padding: 0 6px;
  border-radius: 8px;
  background: var(--raised);
}

.differing .tag {
  background: var(--tone);
  color: var(--ground);
}

.wide {
  grid-column: 1 / -1;
}
</style>

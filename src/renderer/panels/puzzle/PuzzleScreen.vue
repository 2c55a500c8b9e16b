<script setup lang="ts">
import { computed, ref, shallowRef, useTemplateRef } from 'vue'
import type { Move } from '../../../core/lab/board/board.ts'
import { countedMoves, type PuzzleView } from '../../../core/lab/board/puzzle.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { startOfPlay } from '../../../core/lab/board/saved-play.ts'
import Icon from '../../kit/Icon.vue'
import Prose from '../../kit/prose/Prose.vue'
import { currentLanguage, localize, t } from '../../kit/text/text.ts'
import { useReports } from '../../stores/actions/use-reports.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { isPlainServer, moveLines, moveText } from '../board/board-text.ts'
import BoardTerms from '../board/BoardTerms.vue'
import ClusterBoard from '../board/ClusterBoard.vue'
import { useBoardKeys } from '../board/use-board-keys.ts'
import PuzzleBrief from './PuzzleBrief.vue'
import PuzzleComparison from './PuzzleComparison.vue'
import PuzzleMoveList from './PuzzleMoveList.vue'
import { useQuery } from '../../stores/host/use-query.ts'
import { followsAnother } from '../../../core/lab/events/event-goal.ts'
import { termsOfGoal } from '../../../core/lab/events/goal-terms.ts'
import { hasLetters } from '../../../core/lab/events/node-letters.ts'

/** Where a play is kept. Each call returns the new state of the screen. */
export interface PuzzleSource {
  readonly lab: string
  readonly load: () => Promise<PuzzleView>
  /** `shown` are the moves on the screen. */
  readonly play: (moves: readonly string[], shown: readonly string[]) => Promise<PuzzleView>
  readonly predict: (move: number) => Promise<PuzzleView>
}

/** A puzzle from the first move to the comparison. The slot holds the buttons that lead on from its end. */
const { source, isGraded = false } = defineProps<{ source: PuzzleSource; isGraded?: boolean }>()
const notices = useNotices()
const reports = useReports()
const root = useTemplateRef<HTMLElement>('root')

const view = shallowRef<PuzzleView | null>(null)
const isBusy = ref(false)
const hintCount = ref(0)
const predicted = ref<number | null>(null)
/** The number of the move that the comparison shows; null while the board is shown. */
const compared = ref<number | null>(null)

const protocol = computed(() => protocolInfoOf(view.value!.step.experiment))
const moves = computed(() => view.value?.moves.map(({ move }) => move.text) ?? [])
const goalTexts = computed(() =>
  view.value!.step.goal.map((goal, _, goals) => {
    const [event, terms] = [goal.label[currentLanguage.value], termsOfGoal(goal, goals)]
    return terms === null ? event : t('eventGoal.withTerms', { event, terms: localize(terms) })
  }),
)
const replay = computed(() => (compared.value === null ? null : (view.value?.replay ?? null)))
const question = computed(() =>
  view.value?.isWon && view.value.replay === null ? view.value.step.correct?.question : undefined,
)
const isExplained = computed(
  () => replay.value !== null || (view.value?.isWon === true && question.value === undefined),
)
const verdict = computed(() => {
  if (replay.value === null) return null
  const { predicted: chosen, differsAt: number } = replay.value
  if (number === null) return { isRight: true, text: t('board.noDifference') }
  const isRight = chosen === number
  return { isRight, text: t(isRight ? 'board.right' : 'board.wrong', { predicted: chosen, number }) }
})
const finding = computed(() => {
  const { step, violation } = view.value!
  return violation === null || isPlainServer(step)
    ? goalTexts.value.join(' · ')
    : t('labHistory.checker', { verdict: localize(violation) })
})
const last = computed(() => view.value?.moves.at(-1))
const cue = computed(() =>
  last.value === undefined ? (view.value?.legalMoves.find(({ kind }) => kind === 'deliver') ?? null) : null,
)
const advice = computed(() => {
  if (view.value?.legalMoves.length === 0) return t('board.stuck')
  if (view.value?.isLost) return t('board.lost')
  return t(view.value?.position.messages.length === 0 ? 'board.howToQuiet' : 'board.howTo')
})

/** A move's name depends on the position, so a click that comes before the previous move is drawn is ignored. */
async function update(
  request: () => Promise<PuzzleView>,
  onDone?: (updated: PuzzleView) => void,
): Promise<void> {
  if (isBusy.value) return
  isBusy.value = true
  await notices.attempt(async () => {
    view.value = await request()
    onDone?.(view.value)
  })
  isBusy.value = false
  await keepFocus()
}

/** The focus goes to the result, or to the newest message. */
function keepFocus(): Promise<void> {
  const newest = `[data-message="${view.value?.position.messages.at(-1)?.id}"] [data-move]`
  return restoreFocus(['[data-result]', ...(moves.value.length > 0 ? [newest, '[data-move]'] : []), 'h1'])
}

function play(list: readonly string[]): Promise<void> {
  return update(
    () =>
      source.play(list, moves.value).catch(async (error: unknown) => {
        // Another tab may have stored other moves.
        if (isGraded) view.value = await source.load()
        throw error
      }),
    () => (predicted.value = compared.value = null),
  )
}

const take = (move: Move): Promise<void> => play([...moves.value, move.text])
const takeBack = (count: number): unknown => moves.value.length > 0 && play(moves.value.slice(0, -count))

async function compare(number: number | null): Promise<void> {
  compared.value = number
  await keepFocus()
}

async function predict(): Promise<void> {
  const number = predicted.value
  if (number !== null)
    await update(
      () => source.predict(number),
      (updated) => (compared.value = updated.replay?.differsAt ?? number),
    )
}

function addToReport(): void {
  const state = { ...startOfPlay, moves: moves.value }
  void reports.add([{ kind: 'board', lab: source.lab, play: view.value!.step.id, state }])
}

const { usesKeyboard, restoreFocus } = useBoardKeys(root, () => replay.value === null && takeBack(1))
useQuery(source.load, () => [], {
  onData(loaded) {
    view.value = loaded
    void keepFocus()
  },
})
</script>

<template>
  <div
    v-if="view"
    ref="root"
    class="puzzle"
    data-testid="puzzle"
    :data-won="view.isWon"
    :data-moves="moves.length"
    :aria-busy="isBusy"
  >
    <div class="stack stage">
      <div class="top wrapping-row">
        <h1 tabindex="-1">{{ view.step.title[currentLanguage] }}</h1>
        <ul v-if="!replay" class="goal" :aria-label="t('board.goal')">
          <li v-for="(goal, i) in view.step.goal" :key="i" :class="{ reached: view.goal[i] }">
            <Icon :name="view.goal[i] ? 'check' : 'target'" />
            <span v-if="followsAnother(goal, view.step.goal)" class="soft">{{ t('board.then') }}</span
            >{{ goalTexts[i] }}
            <span class="small soft">{{
              view.goal[i] ? t('board.reached') : t('board.notYet', { miss: view.misses[i]! })
            }}</span>
          </li>
        </ul>
        <p v-if="!replay && view.step.goal.some((goal, _, all) => hasLetters(goal, all))" class="soft small">
          {{ t('eventGoal.lettersAbout') }}
        </p>
        <p v-if="view.step.hasHiddenGoals && !view.isWon" class="soft small">{{ t('board.hiddenGoals') }}</p>
      </div>
      <p v-if="view.problem" class="problem" role="alert">{{ localize(view.problem) }}</p>
      <PuzzleComparison
        v-if="replay"
        class="fill"
        :model-value="compared!"
        :step="view.step"
        :replay="replay"
        :idle-nodes="view.idleNodes"
        @update:model-value="compare"
      />
      <template v-else>
        <ClusterBoard
          class="fill"
          :rules="view.step"
          :position="view.position"
          :legal-moves="view.legalMoves"
          :latest="view.moves.slice(-1)"
          :cue="cue"
          :idle-nodes="view.idleNodes"
          @move="take"
        />
        <div class="status" :class="{ won: view.isWon }" role="status">
          <template v-if="view.isWon">
            <strong class="win"
              ><Icon name="check" />{{
                t(view.step.hasHiddenGoals ? 'board.wonShown' : 'board.won', { count: countedMoves(moves) })
              }}</strong
            >
            <p>{{ view.step.hasHiddenGoals ? t('board.hiddenGoals') : finding }}</p>
          </template>
          <template v-else>
            <p v-if="last" class="effects button-row">
              <strong>{{ moveText(protocol, last.move) }}</strong>
              <span v-for="line in moveLines(protocol, view.step, last, view.position.clients)" :key="line">{{
                line
              }}</span>
            </p>
            <p :class="last && view.legalMoves.length > 0 && !view.isLost ? 'soft small' : 'advice'">
              {{ advice }}
            </p>
            <p v-if="usesKeyboard" class="soft small">{{ t('board.keys') }}</p>
          </template>
        </div>
      </template>
    </div>

    <div class="panel flex-column">
      <section v-if="isExplained" :key="String(replay !== null)" data-result tabindex="-1">
        <p v-if="verdict" class="verdict" :class="{ right: verdict.isRight }">
          <Icon :name="verdict.isRight ? 'check' : 'cross'" />{{ verdict.text }}
        </p>
        <Prose v-if="view.step.hasHiddenGoals || !view.step.why" :text="view.step.text[currentLanguage]" />
        <Prose v-if="view.step.why" :text="view.step.why[currentLanguage]" />
        <p class="buttons"><slot :is-won="view.isWon" /></p>
      </section>
      <section v-else-if="question" class="question" data-result tabindex="-1">
        <Prose :text="question[currentLanguage]" />
        <p v-if="view.namedMove === undefined" class="soft small">
          {{ t(view.step.isSealed ? 'labs.homework.pickMove' : 'board.pickMove') }}
        </p>
        <p v-else class="soft small" role="status">
          {{ t('labs.homework.namedMove', { number: view.namedMove }) }}
        </p>
      </section>
      <PuzzleBrief v-else :view="view" />

      <section v-if="replay">
        <PuzzleMoveList
          :protocol="protocol"
          :moves="replay.frames.map(({ played }) => played)"
          is-choice
          :chosen="compared"
          :differs-at="replay.differsAt"
          @choose="compare"
        />
        <p class="buttons">
          <button class="button" type="button" @click="compare(null)">{{ t('board.backToBoard') }}</button>
        </p>
      </section>
      <section v-else class="play flex-column">
        <p class="count">
          <strong>{{ t('board.moves', { count: countedMoves(moves) }) }}</strong>
          <span v-if="!view.step.isSealed" class="soft">{{
            t('board.best', { count: view.countedBestKnown })
          }}</span>
        </p>
        <p
          v-if="isGraded && (view.countedBest ?? Infinity) > view.bestKnown + view.step.spareMoves"
          class="soft small"
        >
          {{ t('board.fullPoints', { count: view.bestKnown + view.step.spareMoves }) }}
        </p>
        <p v-if="isGraded || countedMoves(moves) < moves.length" class="soft small">
          {{ t(view.step.tools?.includes('isolate') ? 'board.isolationsFree' : 'board.dropsFree') }}
        </p>
        <ul v-if="!view.isWon" class="budget small" :aria-label="t('board.budget')">
          <li v-for="(count, kind) in view.budgetLeft" :key="kind">
            {{ t(`board.budget.${kind}`, { count: count ?? 0 }) }}
          </li>
        </ul>
        <PuzzleMoveList
          class="list"
          :protocol="protocol"
          :moves="view.moves"
          :is-choice="question !== undefined"
          :chosen="predicted"
          :tabindex="question === undefined && moves.length > 0 ? 0 : undefined"
          @choose="predicted = $event"
        />
        <p class="buttons">
          <button
            v-if="question"
            class="button primary wide"
            type="button"
            data-testid="predict"
            :disabled="predicted === null"
            @click="predict"
          >
            {{ predicted === null ? t('board.predictNone') : t('board.predict', { number: predicted }) }}
          </button>
          <button class="button undo" type="button" :disabled="moves.length === 0" @click="takeBack(1)">
            <Icon name="undo" />{{ t('board.undo') }}
          </button>
          <button class="button" type="button" :disabled="moves.length === 0" @click="takeBack(moves.length)">
            {{ t('board.startOver') }}
          </button>
          <button v-if="moves.length > 0" class="button" type="button" @click="addToReport">
            {{ t('addToReport.button') }}
          </button>
          <button
            v-if="view.replay"
            class="button wide"
            type="button"
            @click="compare(view.replay.differsAt ?? 1)"
          >
            <Icon name="compare" />{{ t('board.compare') }}
          </button>
        </p>
      </section>

      <section v-if="view.namedMove !== undefined">
        <p class="buttons"><slot :is-won="true" /></p>
      </section>

      <section v-if="!replay && !view.isWon && view.step.hints.length > 0">
        <div aria-live="polite">
          <template v-if="hintCount > 0">
            <strong>{{ t('board.hint', { number: hintCount, count: view.step.hints.length }) }}</strong>
            <Prose :text="view.step.hints[hintCount - 1]![currentLanguage]" />
          </template>
        </div>
        <button
          v-if="hintCount === 0 || view.step.hints.length > 1"
          class="button"
          type="button"
          data-testid="hint"
          @click="hintCount = (hintCount % view.step.hints.length) + 1"
        >
          <Icon name="question" />{{ t(hintCount === 0 ? 'board.firstHint' : 'board.nextHint') }}
        </button>
      </section>

      <section v-if="!isExplained && view.namedMove === undefined && $slots.unfinished">
        <p class="buttons"><slot name="unfinished" /></p>
      </section>

      <BoardTerms
        v-if="!replay && !view.isWon"
        :rules="view.step"
        :position="view.position"
        :legal-moves="view.legalMoves"
        :latest="view.moves.slice(-1)"
        :place="`${view.step.title.en} ${moves.length}`"
      />
    </div>
  </div>
</template>

<style scoped>
.puzzle {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) clamp(260px, 25%, 380px);
}

[tabindex='-1'] {
  outline: none;
}

.top {
  justify-content: space-between;
  gap: 6px 16px;
  padding: 12px 20px 2px;
}

h1 {
  font-size: 22px;
  line-height: 32px;
}

.goal,
.budget,
.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}

.goal li {
  display: flex;
  align-items: center;
  gap: 6px;
  padding: 5px 10px;
  border: 1px dashed var(--line-strong);
  border-radius: 6px;
}

.goal .reached {
  border: 1px solid var(--ok);
  background: var(--decided);
}

.problem {
  padding: 0 20px 8px;
  color: var(--violation);
}

.status {
  display: grid;
  align-content: center;
  min-height: 58px;
  padding: 6px 20px;
  border-top: 1px solid var(--line);
}

.status.won {
  padding-block: 12px;
  border-color: var(--ok);
  background: var(--decided);
}

.effects {
  gap: 0 10px;
}

.effects span {
  padding-left: 10px;
  border-left: 1px solid var(--line-strong);
}

.advice {
  color: var(--accent);
  font-size: 15px;
}

.win,
.verdict {
  display: flex;
  align-items: center;
  gap: 8px;
  font-size: 20px;
  line-height: 28px;
}

.win .icon {
  width: 22px;
  height: 22px;
  stroke-width: 2.2;
}

.verdict {
  margin-bottom: 8px;
  font-size: 15px;
  font-weight: 600;
  line-height: 20px;
}

.verdict.right {
  color: var(--ok);
}

.panel {
  overflow: auto;
  border-left: 1px solid var(--line);
  background: var(--panel);
}

.panel > * {
  padding: 12px 16px;
  border-bottom: 1px solid var(--line);
}

.panel > :last-child {
  border-bottom: 0;
}

.question {
  box-shadow: inset 3px 0 0 var(--accent);
  font-size: 15px;
}

.play {
  gap: 4px;
}

.count {
  display: flex;
  justify-content: space-between;
}

.budget li {
  padding: 2px 8px;
  border-radius: 10px;
  background: var(--raised);
}

.list:not(.choice) {
  max-height: 28vh;
  overflow: auto;
}

.buttons {
  margin-top: 4px;
}

.undo {
  flex: 1;
}

.wide {
  width: 100%;
  white-space: normal;
}

@media (width < 700px) {
  .puzzle {
    display: block;
    overflow: auto;
  }

  .stage {
    height: auto;
  }

  .stage > .fill {
    flex: none;
  }
}
</style>

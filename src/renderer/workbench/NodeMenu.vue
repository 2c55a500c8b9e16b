<script setup lang="ts">
import {
  ContextMenuContent,
  ContextMenuItem,
  ContextMenuLabel,
  ContextMenuPortal,
  ContextMenuSeparator,
  ContextMenuSub,
  ContextMenuSubContent,
  ContextMenuSubTrigger,
} from 'reka-ui'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { betrayals } from '../../core/model/fault.ts'
import { useFaults } from './use-faults.ts'
import { nodeKeys } from '../shell/use-shortcuts.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useBench } from './bench.ts'
import { useSelection } from './selection.ts'
import { useSession } from './session.ts'

const { node } = defineProps<{ node: string }>()
const { t } = useI18n()
const { word } = useSpeech()
const bench = useBench()
const session = useSession()
const selection = useSelection()
const faults = useFaults()

const isDown = computed(() => bench.nodes.find((frame) => frame.node === node)?.up === false)
const isPaused = computed(() => bench.nodes.find((frame) => frame.node === node)?.paused === true)
const isCut = computed(() =>
  bench.faults.some((fault) => fault.kind === 'partition' && fault.targets.includes(node)),
)
const { canBreak } = faults
/** What is over cannot be healed, only broken otherwise. */
const isPast = computed(() => bench.isPast)
const isTraitor = computed(() =>
  bench.faults.some((fault) => fault.kind === 'byzantine' && fault.targets.includes(node)),
)
/** What an operator may ask of this protocol's nodes. */
const administers = computed(() => bench.protocol?.administers ?? [])
const hasOrders = computed(() =>
  (['transferLeadership', 'promote', 'snapshot'] as const).some((one) => administers.value.includes(one)),
)
</script>

<template>
  <ContextMenuPortal>
    <ContextMenuContent class="menu" :collision-padding="8">
      <ContextMenuLabel class="menu-label mono">{{ node }}</ContextMenuLabel>
      <ContextMenuItem
        class="menu-item"
        :disabled="!canBreak || (isPast && isDown)"
        @select="faults.toggle('crash', node)"
      >
        {{ t(isDown ? 'faults.restart' : 'faults.crash')
        }}<span class="key" aria-hidden="true">{{ nodeKeys.crash }}</span>
      </ContextMenuItem>
      <ContextMenuItem
        class="menu-item"
        :disabled="!canBreak || isDown || (isPast && isPaused)"
        @select="faults.toggle('pause', node)"
      >
        {{ t(isPaused ? 'faults.resume' : 'faults.pause')
        }}<span class="key" aria-hidden="true">{{ nodeKeys.pause }}</span>
      </ContextMenuItem>
      <ContextMenuItem
        class="menu-item"
        :disabled="!canBreak || (isPast && isCut)"
        @select="faults.toggleCut(node)"
      >
        {{ t(isCut ? 'faults.reconnect' : 'faults.isolate')
        }}<span class="key" aria-hidden="true">{{ nodeKeys.cut }}</span>
      </ContextMenuItem>
      <ContextMenuItem
        class="menu-item"
        :disabled="!canBreak"
        @select="faults.inject({ kind: 'partition', shape: 'one-way', target: node })"
      >
        {{ t('faults.deafen') }}
      </ContextMenuItem>
      <ContextMenuItem
        class="menu-item"
        :disabled="!canBreak || isDown"
        @select="faults.toggle('wipe', node)"
      >
        {{ t('faults.wipe') }}
      </ContextMenuItem>
      <ContextMenuItem
        class="menu-item"
        :disabled="!canBreak"
        @select="faults.inject({ kind: 'delay', links: node, meanMs: 100, jitterMs: 30 })"
      >
        {{ t('faults.slowLinks') }}
      </ContextMenuItem>
      <ContextMenuItem
        v-if="isTraitor"
        class="menu-item"
        :disabled="!canBreak || isPast"
        @select="faults.healNode(node, ['byzantine'])"
      >
        {{ t('faults.loyal') }}
      </ContextMenuItem>
      <ContextMenuSub v-else>
        <ContextMenuSubTrigger class="menu-item" :disabled="!canBreak">
          {{ t('faults.betray') }}<span class="key" aria-hidden="true">›</span>
        </ContextMenuSubTrigger>
        <ContextMenuPortal>
          <ContextMenuSubContent class="menu" :collision-padding="8">
            <ContextMenuItem
              v-for="behaviour in betrayals"
              :key="behaviour"
              class="menu-item"
              :title="word(`fault.betrayal.about.${behaviour}`)"
              @select="faults.inject({ kind: 'byzantine', target: node, behaviour })"
            >
              {{ word(`fault.betrayal.${behaviour}`) }}
            </ContextMenuItem>
          </ContextMenuSubContent>
        </ContextMenuPortal>
      </ContextMenuSub>
      <ContextMenuItem
        class="menu-item"
        :disabled="!canBreak"
        @select="faults.inject({ kind: 'clock', target: node, offsetMs: 500, driftPercent: 0 })"
      >
        {{ t('faults.jumpClock') }}
      </ContextMenuItem>
      <template v-if="hasOrders">
        <ContextMenuSeparator class="menu-line" />
        <ContextMenuItem
          v-if="administers.includes('promote')"
          class="menu-item"
          :disabled="!canBreak || isDown"
          @select="faults.inject({ kind: 'promote', target: node })"
        >
          {{ t('faults.promote') }}
        </ContextMenuItem>
        <ContextMenuItem
          v-if="administers.includes('transferLeadership')"
          class="menu-item"
          :disabled="!canBreak"
          @select="faults.inject({ kind: 'transfer-leadership', target: node })"
        >
          {{ t('faults.handOver') }}
        </ContextMenuItem>
        <ContextMenuItem
          v-if="administers.includes('snapshot')"
          class="menu-item"
          :disabled="!canBreak || isPast"
          @select="session.act({ kind: 'administer', node, command: { kind: 'snapshot' } })"
        >
          {{ t('faults.snapshot') }}
        </ContextMenuItem>
      </template>
      <ContextMenuSeparator class="menu-line" />
      <ContextMenuItem class="menu-item" @select="selection.inspect(node)">{{
        t('faults.inspect')
      }}</ContextMenuItem>
    </ContextMenuContent>
  </ContextMenuPortal>
</template>

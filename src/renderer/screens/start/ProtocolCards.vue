<script setup lang="ts">
/** Raft, Paxos and two-phase commit, each with the way to its first walkthrough and to a cluster of it. */
import Icon from '../../kit/Icon.vue'
import { t } from '../../kit/text.ts'
import { useSandbox } from '../../stores/actions/use-sandbox.ts'
import { protocolTitle } from '../../stores/experiment/protocol-title.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useSettings } from '../../stores/ui/settings.ts'

const navigation = useNavigation()
const settings = useSettings()
const sandbox = useSandbox()

const firstPlays: Readonly<Record<string, string>> = {
  raft: 'raft-election',
  paxos: 'paxos-choose',
  'two-phase-commit': '2pc-commit',
}
</script>

<template>
  <ul class="cards">
    <li v-for="(play, protocol) in firstPlays" :key="protocol" :data-protocol="protocol">
      <h2 :id="`card-${protocol}`">{{ protocolTitle(protocol) }}</h2>
      <p class="soft">{{ t(`start.about.${protocol}`) }}</p>
      <div class="buttons" role="group" :aria-labelledby="`card-${protocol}`">
        <button class="button" type="button" @click="navigation.go({ view: 'play', id: play })">
          <Icon name="step" />{{ t('start.learn') }}
        </button>
        <button class="button" type="button" :title="t('start.sandboxHint')" @click="sandbox.start(protocol)">
          <Icon name="bolt" />{{ t(settings.isWebEdition ? 'bench.sandbox' : 'start.liveSandbox') }}
        </button>
      </div>
    </li>
  </ul>
</template>

<style scoped>
.cards {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(260px, 100%), 1fr));
  gap: 12px;
}

li {
  display: flex;
  flex-direction: column;
  gap: 2px;
  padding: 10px 16px 12px;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--panel);
}

h2 {
  color: var(--text);
  font-size: var(--size-title);
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  padding-top: 6px;
  margin-top: auto;
}
</style>

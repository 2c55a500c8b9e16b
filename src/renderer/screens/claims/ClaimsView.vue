<script setup lang="ts">
import { computed, ref } from 'vue'
import Icon from '../../kit/Icon.vue'
import { useFilter } from '../../kit/use-search.ts'
import { currentLanguage, t } from '../../kit/text.ts'
import { falseClaims } from '../../stores/library/false-claims.ts'
import { usePlays } from '../../stores/library/plays.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useQuery } from '../../stores/host/use-query.ts'

/** Learn > Is it true that…?: common false claims by topic, each with its answer and the way to its proof. */
const plays = usePlays()
const navigation = useNavigation()

const query = ref('')
const claims = computed(() => falseClaims(plays.protocols))
const found = useFilter(
  query,
  () => claims.value,
  ({ texts }) => texts,
)
const topics = computed(() =>
  [...new Set(found.value.map(({ topic }) => topic[currentLanguage.value]))].map((name) => ({
    name,
    items: found.value.filter(({ topic }) => topic[currentLanguage.value] === name),
  })),
)

useQuery(plays.load, () => [])
</script>

<template>
  <div class="page">
    <div class="page-body">
      <header class="page-head">
        <h1>{{ t('claims.title') }}</h1>
        <input
          v-model="query"
          class="sought"
          type="search"
          :aria-label="t('claims.search')"
          :placeholder="t('claims.search')"
          @keydown.escape="query = ''"
        />
      </header>
      <p class="soft" role="status">{{ t(found.length === 0 ? 'claims.none' : 'claims.about') }}</p>
      <section v-for="{ name, items } in topics" :key="name">
        <h2>{{ name }}</h2>
        <dl>
          <div v-for="{ id, claim, answer, proof } in items" :key="id" class="entry" :data-claim="id">
            <dt><q>{{ claim[currentLanguage] }}</q></dt>
            <dd>
              {{ t('claims.answer', { answer: answer[currentLanguage] }) }}
              <button class="proof" type="button" @click="navigation.go(proof.route)">
                <Icon name="run" />{{ proof.title[currentLanguage] }}
              </button>
            </dd>
          </div>
        </dl>
      </section>
    </div>
  </div>
</template>

<style scoped>
.page-head {
  flex-wrap: wrap;
}

h2 {
  margin: 18px 0 6px;
}

.entry {
  display: grid;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
  gap: 0 24px;
  padding: 8px 0 6px;
  border-top: 1px solid var(--line);
}

dt {
  font-weight: 600;
}

.proof {
  display: flex;
  align-items: center;
  gap: 4px;
  min-height: 24px;
  padding: 0;
  border: 0;
  background: transparent;
  color: var(--accent);
  text-align: left;
}

.proof:hover {
  text-decoration: underline;
}

@media (width < 600px) {
  .entry {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>

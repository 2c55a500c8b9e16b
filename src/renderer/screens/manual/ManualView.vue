<script setup lang="ts">
/** The manual: its contents, and the page that the route names. */
import { computed, nextTick, useTemplateRef, watch } from 'vue'
import { currentLanguage, t } from '../../kit/text/text.ts'
import { useManual } from '../../stores/library/manual/manual.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { firstPage, partsOf } from './chapters.ts'
import ManualText from './ManualText.vue'
import { markMatch } from './mark-match.ts'
import { currentIdOf } from './moved-headings.ts'
import { manualHash } from './page-html.ts'

const manual = useManual()
const navigation = useNavigation()
const notices = useNotices()
const reader = useTemplateRef('reader')
const contents = useTemplateRef('contents')

const id = computed(() =>
  currentIdOf(
    (navigation.route.view === 'manual' ? navigation.route.id : undefined) ?? firstPage,
    manual.content.pages,
  ),
)
const page = computed(() => manual.content.pages.find(({ name }) => name === id.value.split('.')[0]))
const parts = computed(() => partsOf(manual.content.pages))
/** The contents show the open chapter's pages only, and a click on another chapter opens its first page. */
const openChapter = computed(() =>
  parts.value
    .flatMap(({ chapters }) => chapters)
    .find(({ pages }) => pages.some((one) => one === page.value)),
)
const headings = computed(() => page.value?.sections.filter(({ depth }) => depth === 2) ?? [])

manual.load().catch(notices.showError)

// A new route with the same id scrolls too, as a second click on a link does.
watch(
  [() => navigation.route, page],
  async () => {
    await nextTick()
    if (page.value === undefined || reader.value === null) return
    const index = page.value.sections.findIndex((section) => section.id === id.value)
    if (index === -1) notices.notify(t('manual.unknownSection', { id: id.value }))
    const heading = reader.value.querySelectorAll<HTMLElement>('[data-section]')[Math.max(0, index)]
    heading?.scrollIntoView()
    const query = navigation.route.view === 'manual' ? navigation.route.query : undefined
    if (heading !== undefined) markMatch(heading, query ?? '')?.scrollIntoView({ block: 'center' })
    if (!contents.value?.contains(document.activeElement)) heading?.focus({ preventScroll: true })
  },
  { immediate: true, flush: 'post' },
)

/** A click with a modifier key is left to the browser, which opens a new tab. */
function followLink(event: MouseEvent): void {
  const href = (event.target as Element).closest('a')?.getAttribute('href')
  if (!href?.startsWith(manualHash) || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  navigation.go({ view: 'manual', id: href.slice(manualHash.length) })
}
</script>

<template>
  <div v-if="manual.content.pages.length > 0" class="manual" @click="followLink">
    <nav ref="contents" class="contents flex-column" :aria-label="t('manual.contents')">
      <button class="button" type="button" @click="navigation.openSearch">
        {{ t('manual.search') }}
      </button>
      <template v-for="part in parts" :key="part.name">
        <p class="part small">{{ t(`manual.part.${part.name}`) }}</p>
        <template v-for="chapter in part.chapters" :key="chapter.name">
          <a class="chapter" :href="manualHash + chapter.pages[0]!.name">{{
            t(`manual.chapter.${chapter.name}`)
          }}</a>
          <a
            v-for="{ name, title, language } in chapter === openChapter ? chapter.pages : []"
            :key="name"
            class="entry"
            :href="manualHash + name"
            :lang="language"
            :aria-current="name === page?.name ? 'page' : undefined"
          >
            {{ title }}
          </a>
        </template>
      </template>
    </nav>
    <div ref="reader" class="reader">
      <template v-if="page">
        <p v-if="page.language !== currentLanguage" class="untranslated soft">{{ t('manual.inEnglish') }}</p>
        <ManualText :page="page" />
      </template>
      <template v-else>
        <h1>{{ t('app.manual') }}</h1>
        <p role="alert">{{ t('manual.unknownPage', { id }) }}</p>
      </template>
    </div>
    <nav v-if="headings.length > 0" class="headings flex-column" :aria-label="t('manual.onThisPage')">
      <p class="small soft">{{ t('manual.onThisPage') }}</p>
      <a v-for="section in headings" :key="section.id" :href="manualHash + section.id" :lang="page?.language">
        {{ section.heading }}
      </a>
    </nav>
  </div>
</template>

<style scoped>
.manual {
  display: grid;
  grid-template: minmax(0, 1fr) / 220px minmax(0, 1fr) auto;
  height: 100%;
}

nav {
  gap: 2px;
  padding: 12px 8px;
  overflow: auto;
}

nav > * {
  flex: none;
}

nav :is(a, p) {
  padding: 4px 8px;
  border-radius: 4px;
  color: var(--text-soft);
  text-decoration: none;
}

nav a:hover {
  background: var(--hover);
}

.contents {
  border-right: 1px solid var(--line);
  background: var(--panel);
}

nav .part {
  margin-top: 12px;
}

nav a.chapter {
  color: var(--text);
  font-weight: 600;
}

.entry {
  margin-left: 8px;
}

nav a[aria-current] {
  background: var(--accent-ground);
  color: var(--text);
}

.headings {
  width: 200px;
}

.reader {
  padding: 20px 24px 40px;
  overflow: auto;
}

.reader > * {
  max-width: 880px;
  margin-inline: auto;
}

.untranslated {
  margin-bottom: 12px;
}

@media (width < 1100px) {
  .headings {
    display: none;
  }
}

@media (width < 700px) {
  .manual {
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }

  .contents {
    flex-direction: row;
    align-items: baseline;
    padding: 4px 8px;
    border-right: 0;
  }
}
</style>

import type { Component } from 'vue'
import { lazyComponent } from '../../kit/lazy-component.ts'
import { loadCluster } from '../../panels/stage/tab-table.ts'
import HomeView from '../../screens/home/HomeView.vue'
import type { ScreenRoute } from '../../stores/ui/place.ts'
import { tools } from '../../stores/tools.ts'

export type ScreenId = ScreenRoute['view']

/** The main navigation. The title of each is `app.<destination>`, and its screens are its tabs. */
export const destinations = ['start', 'workbench', 'results', 'learn'] as const
export type Destination = (typeof destinations)[number]

export interface Screen {
  readonly component: Component
  /**
   * The catalogue key of the screen's name. The palette lists every screen with a title, so such a screen must need no
   * route parameter.
   */
  readonly title?: string
  /** The screen's entry in the title bar: a tab of a destination, or an item of its menu. */
  readonly bar?: Destination | 'menu'
  /** The screen whose entry is marked while this one is shown. */
  readonly parent?: ScreenId
  /** The page or heading of the manual that the help button opens on this screen. */
  readonly help?: string
  /** Whether the component takes the route's parameters as props. */
  readonly hasProps?: true
  /** Whether a link `#<screen>=<id>` opens the screen. Users save links, so the id of such a screen must not change. */
  readonly hasLink?: true
}

export const loadWorkbench = (): Promise<Component> => import('../../screens/workbench/WorkbenchView.vue')
export const loadReportEditor = (): Promise<Component> => import('../../screens/reports/ReportEditor.vue')

/** Most labs show a cluster, which is so loaded beside the screen and not after it. */
export function loadLab(): Promise<Component> {
  loadCluster().catch(() => undefined)
  return import('../../screens/course/LabView.vue')
}

/** All screens, in the order of the title bar and the palette. Only the first is loaded for the first paint. */
export const screens: Readonly<Record<ScreenId, Screen>> = {
  start: { component: HomeView, title: 'app.start', bar: 'start', help: 'getting-started' },
  workbench: {
    component: lazyComponent(loadWorkbench),
    title: 'app.workbench',
    bar: 'workbench',
    help: 'workbench',
  },
  runs: {
    component: lazyComponent(() => import('../../screens/runs/RunsView.vue')),
    title: 'app.runs',
    bar: 'results',
    help: 'reports',
  },
  campaign: {
    component: lazyComponent(() => import('../../screens/comparisons/SavedComparisons.vue')),
    title: 'app.campaign',
    bar: 'results',
    help: 'comparing',
  },
  reports: {
    component: lazyComponent(() => import('../../screens/reports/ReportList.vue')),
    title: 'app.reports',
    bar: 'results',
    help: 'reports',
  },
  report: {
    component: lazyComponent(loadReportEditor),
    parent: 'reports',
    hasProps: true,
    hasLink: true,
    help: 'reports',
  },
  slides: {
    component: lazyComponent(() => import('../../screens/reports/ReportSlides.vue')),
    hasProps: true,
    hasLink: true,
  },
  analysis: tools.histories
    ? { component: tools.histories.screen, title: 'app.analysis', bar: 'results', help: 'histories' }
    : { component: HomeView },
  play: {
    component: lazyComponent(() => import('../../screens/protocols/ProtocolsView.vue')),
    title: 'play.title',
    bar: 'learn',
    hasLink: true,
    help: 'board',
  },
  labs: {
    component: lazyComponent(() => import('../../screens/course/CourseView.vue')),
    title: 'app.labs',
    bar: 'learn',
    help: 'teaching',
  },
  lab: {
    component: lazyComponent(loadLab),
    parent: 'labs',
    hasProps: true,
    hasLink: true,
    help: 'teaching',
  },
  labEditor: {
    component: lazyComponent(() => import('../../screens/course/editor/LabEditor.vue')),
    parent: 'labs',
    hasProps: true,
    hasLink: true,
    help: 'making-labs',
  },
  puzzle: {
    component: lazyComponent(() => import('../../screens/puzzle/FirstPuzzleView.vue')),
    title: 'board.title',
    parent: 'start',
    help: 'board.puzzles',
  },
  theory: {
    component: lazyComponent(() => import('../../screens/theory/TheoryView.vue')),
    title: 'app.theory',
    bar: 'learn',
    hasLink: true,
    help: 'board.theory',
  },
  claims: {
    component: lazyComponent(() => import('../../screens/glossary/GlossaryView.vue')),
    title: 'claims.title',
    parent: 'glossary',
    help: 'board.check-a-claim',
  },
  glossary: {
    component: lazyComponent(() => import('../../screens/glossary/GlossaryView.vue')),
    title: 'app.glossary',
    bar: 'learn',
  },
  manual: {
    component: lazyComponent(() => import('../../screens/manual/ManualView.vue')),
    title: 'app.manual',
    bar: 'learn',
    hasLink: true,
  },
  settings: {
    component: lazyComponent(() => import('../../screens/settings/SettingsView.vue')),
    title: 'app.settings',
    bar: 'menu',
  },
  class: {
    component: lazyComponent(() => import('../../screens/course/grading/ClassView.vue')),
    title: 'labs.grade',
    parent: 'labs',
    hasProps: true,
    hasLink: true,
    help: 'grading',
  },
}

export const screenIds = Object.keys(screens) as readonly ScreenId[]

/** The screens that the user can open by name, each with its route. */
export const namedScreens = screenIds.flatMap((view) => {
  const { title, bar } = screens[view]
  return title === undefined ? [] : [{ route: { view } as ScreenRoute, title, bar }]
})

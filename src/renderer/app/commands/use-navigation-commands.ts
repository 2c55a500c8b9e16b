import { computed, type ComputedRef } from 'vue'
import { languages } from '../../../core/text/language.ts'
import { formatKey } from '../../../core/text/format.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { stageViews } from '../../stores/ui/place.ts'
import { t } from '../../kit/text/text.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { useSettings } from '../../stores/ui/settings.ts'
import type { Command } from './command.ts'
import { useOnWorkbench } from '../../stores/actions/use-on-workbench.ts'
import { namedScreens } from '../navigation/screens.ts'

export function useScreenCommands(): ComputedRef<readonly Command[]> {
  const navigation = useNavigation()
  return computed(() =>
    namedScreens.map(({ route, title }) => ({
      id: `go-${route.view}`,
      label: t(title),
      run: () => navigation.go(route),
    })),
  )
}

/** The workbench's tabs. */
export function useViewCommands(): ComputedRef<readonly Command[]> {
  const stage = useStageView()
  const onWorkbench = useOnWorkbench()
  return computed(() =>
    stageViews
      .filter((view) => view !== 'board' || stage.views.includes(view))
      .map((view) => ({
        id: `view-${view}`,
        label: t(`stage.${view}`),
        keys: view === 'summary' ? 'E' : '',
        disabledReason: stage.views.includes(view) ? null : t('command.whyLab'),
        run: onWorkbench(() => stage.show(view)),
      })),
  )
}

export function useSettingCommands(): ComputedRef<readonly Command[]> {
  const settings = useSettings()
  const navigation = useNavigation()
  return computed(() => [
    { id: 'dark', label: t('command.dark'), run: () => settings.change({ theme: 'dark' }) },
    { id: 'light', label: t('command.light'), run: () => settings.change({ theme: 'light' }) },
    ...languages.map((language) => ({
      id: `language.${language}`,
      label: formatKey('settings.languageName', language),
      texts: { names: languages.map((other) => formatKey('settings.language', other)), details: [] },
      run: () => settings.change({ language }),
    })),
    { id: 'help', label: t('keys.help'), keys: '?', run: () => (navigation.helpIsOpen = true) },
  ])
}

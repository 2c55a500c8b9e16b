/** The words for a trial's rows and shortcuts, which its panel and Hand out share. */
import type { Trial, TrialRowView } from '../../../../../contract/lab-editor.ts'
import { isShortcut } from '../../../../../core/lab/editing/goals.ts'
import { localize, t } from '../../../../kit/text/text.ts'
import { settingName, settingValueName } from './setting-names.ts'

export function rowTitle({ kind, title, setting, example: { protocol } }: TrialRowView): string {
  if (setting !== undefined && /^(nodes|config\.)/.test(setting.path)) {
    const { path, value } = setting
    return t('text.setting', {
      title: settingName(protocol, path),
      value: settingValueName(protocol, path, value),
    })
  }
  return kind === 'solution' || kind === 'late' ? t(`labEditor.row.${kind}`) : localize(title)
}

/** Null unless the task works, and has a shortcut. */
export function shortcutWarning(trial: Trial | undefined): string | null {
  const [first, ...others] = trial?.works === true ? trial.rows.filter(isShortcut) : []
  if (first === undefined) return null
  return t(trial!.board ? 'labEditor.blindWin' : 'labEditor.otherWin', {
    name: rowTitle(first),
    count: others.length,
  })
}

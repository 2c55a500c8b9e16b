import { t } from '../../kit/text/text.ts'
import { useNotices } from '../ui/notices.ts'
import { usePlace } from '../ui/place.ts'

/** Goes to the screen of a file that has been read. */
export type ShowFile = (name: string, go: () => unknown) => void

/** Begins to open files. One that is ready only after the user's next action is offered instead of shown. */
export function useShowWhenRead(): () => ShowFile {
  const notices = useNotices()
  const place = usePlace()
  return () => {
    let isLast = place.claim()
    return (name, go) => {
      const run = (): void => void notices.attempt(go)
      if (!isLast()) return notices.offer(t('app.fileReady', { name }), { label: t('app.showFile'), run })
      run()
      isLast = place.claim()
    }
  }
}

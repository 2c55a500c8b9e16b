import { t } from '../../kit/text/text.ts'
import { useNotices } from '../ui/notices.ts'
import { usePlace } from '../ui/place.ts'

/** Goes to the screen of a file that has been read. The offer of one that `isListed` elsewhere passes like any notice. */
export type ShowFile = (name: string, go: () => unknown, isListed?: boolean) => void

/** Begins to open files. One that is ready only after the user's next action is offered instead of shown. */
export function useShowWhenRead(): () => ShowFile {
  const notices = useNotices()
  const place = usePlace()
  return () => {
    let isLast = place.claim()
    return (name, go, isListed = false) => {
      const run = (): void => void notices.attempt(go)
      const tell = isListed ? notices.notify : notices.offer
      if (!isLast()) return void tell(t('app.fileReady', { name }), { label: t('app.showFile'), run })
      run()
      isLast = place.claim()
    }
  }
}

import type { ChosenFile } from '../../kit/files/file-dialog.ts'
import '../../kit/text/handout-words.ts'
import { localize } from '../../kit/text/text.ts'
import { useLabs } from '../library/labs.ts'
import { useNavigation } from '../ui/navigation.ts'
import { useNotices } from '../ui/notices.ts'
import type { ShowFile } from './use-show-when-read.ts'

/** Opens a handout as its students take it, and a teacher's copy in the editor. */
export function useOpenLabFile(): (file: ChosenFile, show: ShowFile) => Promise<void> {
  const [labs, navigation, notices] = [useLabs(), useNavigation(), useNotices()]
  return async (file, show) => {
    const { id, isTeacherCopy, notice } = await labs.openFile(file)
    if (notice !== null) notices.notify(localize(notice))
    show(file.name, () => navigation.go({ view: isTeacherCopy ? 'labEditor' : 'lab', id }), true)
  }
}

import { labPackageExtension } from '../../../contract/lab-package.ts'
import type { ChosenFile } from '../../kit/files/file-dialog.ts'
import { useShowWhenRead } from '../../stores/actions/use-show-when-read.ts'
import { loadLab } from '../navigation/screens.ts'

/** The opener needs the stores of most screens, so the first screen does not wait for it. */
export async function openFiles(files: readonly ChosenFile[]): Promise<void> {
  if (files.length === 0) return
  const show = useShowWhenRead()()
  const opener = import('./file-opener.ts')
  // The page loads the screen while the host reads the lab.
  if (files.some(({ name }) => name.endsWith(labPackageExtension))) loadLab().catch(() => undefined)
  const { useFileOpener } = await opener
  await useFileOpener().open(files, show)
}

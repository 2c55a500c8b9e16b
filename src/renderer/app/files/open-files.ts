import type { ChosenFile } from '../../kit/files/file-dialog.ts'
import { useShowWhenRead } from '../../stores/actions/use-show-when-read.ts'

/** The opener needs the stores of most screens, so the first screen does not wait for it. */
export async function openFiles(files: readonly ChosenFile[]): Promise<void> {
  if (files.length === 0) return
  const show = useShowWhenRead()()
  const { useFileOpener } = await import('./file-opener.ts')
  await useFileOpener().open(files, show)
}

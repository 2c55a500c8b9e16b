import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { exportFile } from '../contract/export-formats.ts'
import type { FileContent } from '../contract/api.ts'
import { remove } from '../platform/node/files.ts'

/** A hidden page for printing. */
export interface PrintPage {
  loadFile(path: string): Promise<void>
  readonly webContents: { printToPDF(options: object): Promise<Uint8Array> }
  destroy(): void
}

/**
 * Prints the HTML report to PDF in a temporary window without scripts. The HTML goes through a file, because a report
 * may exceed the maximum length of a URL.
 */
export async function reportPdf(html: FileContent, open: () => PrintPage): Promise<FileContent> {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-report-'))
  const page = open()
  try {
    const path = join(folder, 'report.html')
    writeFileSync(path, html.content)
    await page.loadFile(path)
    const pdf = await page.webContents.printToPDF({
      pageSize: 'A4',
      preferCSSPageSize: true,
      printBackground: true,
    })
    return exportFile('pdf', html.name.replace(/\.html$/, '.pdf'), Buffer.from(pdf).toString('base64'))
  } finally {
    page.destroy()
    remove(folder)
  }
}

/** The options of the print window, in which no script may run. */
export const printPageOptions = {
  show: false,
  webPreferences: {
    javascript: false,
    sandbox: true,
    contextIsolation: true,
    nodeIntegration: false,
    webSecurity: true,
  },
} as const

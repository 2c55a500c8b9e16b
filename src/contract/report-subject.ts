/** One or two saved runs, or the current campaign. The author's text for two runs is that of the first. */
export type ReportSubject =
  | { readonly run: string; readonly beside?: string; readonly deadlineMs?: number }
  | { readonly campaign: string }

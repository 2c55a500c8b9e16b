/** The configured address of the web edition. */

/** The build setting FAULTLINE_WEB_URL: where the web edition is published. Null if it is unset or empty. */
export function configuredWebUrl(): string | null {
  const value = process.env.FAULTLINE_WEB_URL?.trim() ?? ''
  if (value === '') return null
  if (!/^https?:\/\/[^\s#]+$/i.test(value) || !URL.canParse(value))
    throw new Error(`FAULTLINE_WEB_URL is "${value}", expected an http or https URL without a fragment.`)
  return new URL(value).href
}

import type { InjectionKey } from 'vue'

/**
 * The injection key by which an ancestor of `Prose` provides the images that the Markdown may refer to, as data URLs.
 */
export const proseImages: InjectionKey<() => { readonly [name: string]: string } | undefined> =
  Symbol('images')

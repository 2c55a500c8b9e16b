import { useI18n } from 'vue-i18n'

/** Labels for message fields: the paper's name where it differs from the field's own, which is shown otherwise. */
export function useFieldWords(): {
  readonly nameOf: (name: string) => string
  readonly valueOf: (value: string | number | boolean) => string
} {
  const words = useI18n()
  return {
    nameOf: (name) => (words.te(`field.${name}`) ? words.t(`field.${name}`) : name),
    valueOf: (value) =>
      typeof value === 'boolean' ? words.t(value ? 'message.yes' : 'message.no') : String(value),
  }
}

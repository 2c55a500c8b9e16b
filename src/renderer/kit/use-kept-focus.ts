import { useEventListener, useMutationObserver } from '@vueuse/core'
import { shallowRef } from 'vue'

const regions = 'section, form, aside, nav, main, [role="dialog"], [role="tabpanel"]'

/**
 * A button that goes away with its own effect, such as Heal, would drop the keyboard's focus to the page. It goes to the
 * button's region instead, and not to another button, which a second Enter would press.
 */
export function useKeptFocus(): void {
  const pressed = shallowRef<{ readonly button: Element; readonly around: readonly HTMLElement[] } | null>(
    null,
  )

  useEventListener(
    document,
    'click',
    (event) => {
      const button = document.activeElement
      // A click by keyboard has no count.
      if (event.detail !== 0 || button === null || button !== event.target) return void (pressed.value = null)
      const around = event
        .composedPath()
        .filter((one): one is HTMLElement => one instanceof HTMLElement && one.matches(regions))
      pressed.value = { button, around }
    },
    { capture: true },
  )
  useEventListener(document, 'focusin', () => (pressed.value = null))
  useMutationObserver(
    () => pressed.value && document.body,
    // The button's own component may know a better place, so it goes first.
    () => {
      if (pressed.value?.button.isConnected === false) requestAnimationFrame(keep)
    },
    { childList: true, subtree: true },
  )

  function keep(): void {
    const region = pressed.value?.around.find(({ isConnected }) => isConnected)
    pressed.value = null
    if (region === undefined || document.activeElement !== document.body) return
    if (!region.hasAttribute('tabindex')) {
      region.tabIndex = -1
      region.addEventListener('focusout', () => region.removeAttribute('tabindex'), { once: true })
    }
    region.focus({ preventScroll: true })
  }
}

/** The T key, which opens a scene's controls or interactive mode. */
import { watch } from 'vue'
import { getShortcutKey } from '#client/keys'
import { useNav } from '#client/slide'
import { cancelTypeAhead, startTypeAhead } from './type-ahead.ts'

export function isOpenKey(event: KeyboardEvent): boolean {
  return getShortcutKey(event) === 't' && !(event.target as Element).closest?.('input, textarea, select')
}

/** A scene listens only once its slide is mounted. Until then, this holds the key and the command that follows it. */
export function deferOpenKeyWhileLoading(): void {
  const { clicksContext, hasPrimarySlide, router } = useNav()
  let isDeferred = false

  function isLoading(): boolean {
    // The first route has no name until it is resolved.
    return hasPrimarySlide.value ? !clicksContext.value.isMounted : !router.currentRoute.value.name
  }

  function deferKey(event: KeyboardEvent): void {
    if (!isOpenKey(event) || !isLoading()) return

    event.preventDefault()
    isDeferred = true
    startTypeAhead(() => (isDeferred = false))
  }

  function replayKey(): void {
    if (!isDeferred || isLoading()) return
    isDeferred = false

    const event = new KeyboardEvent('keydown', { key: 't', cancelable: true })
    document.dispatchEvent(event)
    // No scene has taken it.
    if (!event.defaultPrevented) cancelTypeAhead()
  }

  document.addEventListener('keydown', deferKey)
  watch(isLoading, replayKey, { flush: 'post' })
}

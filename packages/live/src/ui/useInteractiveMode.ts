import type { Ref } from 'vue'
import type { RenderOptions } from './protocol.ts'
import { onMounted, onUnmounted, ref, watch } from 'vue'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { isRealCluster } from './host-connection.ts'
import { loadLiveCluster } from './lazy-components.ts'
import { isOpenKey } from './open-key.ts'
import { cancelTypeAhead, startTypeAhead } from './type-ahead.ts'
import { useClicker } from './useClicker.ts'
import { useSession } from './useSession.ts'

/** How long a step must be on screen before its cluster is preloaded. */
const PRELOAD_DELAY_MS = 1_000

/** For shorter loads, the indicator would only flash and delay the start. */
const LOADING_INDICATOR_DELAY_MS = 100

/** Loads the component and prepares the cluster for something other than a scene step. */
interface CustomLoader {
  load: () => Promise<unknown>
  prepare: (getOptions: RenderOptions) => Promise<void>
}

interface InteractiveModeOptions {
  /** Used for exercises. */
  loader?: CustomLoader
  /** Gets the T key first. Returns true if it has opened something else. */
  interceptKey?: () => boolean
}

/** Whether to preload a step's cluster (about 100 kB). Phones preload only the worker. */
const canPreloadCluster = () => matchMedia('(hover: hover)').matches

/**
 * Lets the T key switch a scene step to interactive mode. The presenter and audience windows share one cluster: the one
 * that acts leads, and the other follows.
 * @param isActive whether the scene is on screen
 * @param scene the scene's name
 * @param getStep returns the current step (`node-lost/3`), or undefined if it has no cluster
 * @param getOptions returns the render options
 * @param options
 */
export function useInteractiveMode(
  isActive: Ref<boolean>,
  scene: string,
  getStep: () => string | undefined,
  getOptions: () => RenderOptions,
  options: InteractiveModeOptions = {},
) {
  const { loader, interceptKey } = options
  const load = ({ isTall }: RenderOptions) => (loader ? loader.load() : loadLiveCluster(isTall))
  const { activeSession, start, leave, suspend, show, showShell } = useSession(scene, isActive)
  /** Somebody has asked for it, and it isn't there yet. */
  const isStarting = ref(false)

  const getBeginning = () => (isActive.value ? (getStep() ?? DEFAULT_CHECKPOINT) : undefined)

  async function loadWithIndicator(): Promise<void> {
    const indicatorTimer = setTimeout(() => (isStarting.value = true), LOADING_INDICATOR_DELAY_MS)
    try {
      await load(getOptions())
    } catch (error) {
      cancelTypeAhead()
      throw error
    } finally {
      clearTimeout(indicatorTimer)
      isStarting.value = false
    }
  }

  async function take() {
    if (!getBeginning() || activeSession.value) return

    let isCancelled = false
    // A real cluster has no terminal.
    if (isRealCluster && !loader) cancelTypeAhead()
    else startTypeAhead(() => (isCancelled = true))
    // The scene stays visible until its replacement has loaded.
    await loadWithIndicator()

    const now = getBeginning()
    // An exercise restores its own state.
    if (now && !isCancelled && !activeSession.value) start(now, getStep() === undefined, !loader)
  }

  function onKey(event: KeyboardEvent) {
    if (event.key === 'Escape') return leave()
    if (!isActive.value || !isOpenKey(event)) return

    // Don't type the letter into the terminal that is opening.
    event.preventDefault()
    // A real cluster is what `--context` was passed for.
    if (!event.repeat && (isRealCluster || !interceptKey?.())) void take()
  }

  // A session from another window, or from before a reload, may arrive before anything is loaded.
  watch(
    () => activeSession.value !== undefined,
    isOpen => isOpen && load(getOptions()),
  )
  // Preload once the step has been visible for a while, unless the device is in data-saving mode.
  watch(
    [getBeginning, getOptions],
    ([name], _, onCleanup) => {
      if (!name || activeSession.value || (navigator as { connection?: { saveData?: boolean } }).connection?.saveData)
        return
      const preload = async (): Promise<void> => {
        if (loader) return void (canPreloadCluster() ? loader.prepare(getOptions()) : loader.load())
        const { prepareCluster } = isRealCluster ? {} : await import('./prepared-cluster.ts')
        if (name === getBeginning()) prepareCluster?.(canPreloadCluster() ? name : undefined, getOptions())
        void load(getOptions())
      }
      const timer = setTimeout(() => void preload(), PRELOAD_DELAY_MS)
      onCleanup(() => clearTimeout(timer))
    },
    { immediate: true },
  )
  watch(isActive, active => active || cancelTypeAhead())
  useClicker(() => activeSession.value !== undefined, suspend)
  onMounted(() => document.addEventListener('keydown', onKey))
  onUnmounted(() => document.removeEventListener('keydown', onKey))
  return { activeSession, isStarting, take, leave, show, showShell }
}

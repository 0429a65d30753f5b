import type { Ref } from 'vue'
import type { Look, Shell, Shown } from './protocol.ts'
import { onMounted, onUnmounted, ref, shallowRef, watch } from 'vue'
import { atRest } from '../../scenes/at-rest.ts'
import { isYours } from './hostOf.ts'
import { loadLive } from './takeOver.ts'

/**
 * A step that was taken over. `shown`: what the window that leads shows of it; `shell`:
 * what stands in another's command line. `isRest`: the step has no cluster of its own.
 */
export interface Taken { beginning: string, isRest?: boolean, shown?: Shown, shell?: Shell }

/** What windows of one talk tell each other. */
type Told
  = | { left: string }
    | { shown: Shown }
    | { shell: Shell, of: string }
    | { /** Whoever comes later asks what stands in the command line. */ joins: string }

/** ms that a step is looked at before its cluster is made ready. */
const calm = 1_000

/** ms that nobody notices: to say that a cluster is starting would only flash, and delay it. */
const unnoticed = 100

/** What is taken over, where it isn't a scene's step: how to load what shows it, and to make its cluster ready. */
interface Other { load: () => Promise<unknown>, prepare: (look: Look) => Promise<void> }

const sceneOf = (beginning = '') => beginning.replace(/\/\d+$/, '')

/**
 * Whether a step's cluster may be fetched before anybody asks for it:
 * some 100 kB. On a phone, only the program that runs it is.
 */
const isGenerous = () => matchMedia('(hover: hover)').matches

/**
 * Lets a scene's step be taken over by the key t. The presenter's window and the projector's show one cluster:
 * whoever does something leads, and the other follows.
 *
 * @param may whether people look at this scene
 * @param scene its name
 * @param here the step at hand, `node-lost/3`; undefined where it has no cluster of its own
 * @param look how it is to be drawn
 * @param other of a task
 */
export function useTakeOver(
  may: Ref<boolean>,
  scene: string,
  here: () => string | undefined,
  look: () => Look,
  other?: Other,
) {
  const load = ({ isTall }: Look) => other ? other.load() : loadLive(isTall)
  const taken = shallowRef<Taken>()
  /** Somebody has asked for it, and it isn't there yet. */
  const isStarting = ref(false)
  /** What stands in the command line, here or in another window. */
  let shell: Shell | undefined
  let channel: BroadcastChannel | undefined
  const tell = (told: Told) => channel?.postMessage(told)

  const beginning = () => may.value ? here() ?? atRest : undefined

  async function take() {
    // The film's picture stands until there is something to show in its place.
    if (beginning() && !taken.value) {
      const waiting = setTimeout(() => isStarting.value = true, unnoticed)
      await load(look()).finally(() => {
        clearTimeout(waiting)
        isStarting.value = false
      })
    }
    const now = beginning()
    if (now && !taken.value)
      taken.value = { beginning: now, isRest: here() === undefined }
  }

  function leave() {
    if (taken.value)
      tell({ left: scene })
    taken.value = shell = undefined
  }

  function onTold({ data }: MessageEvent<Told>) {
    if ('left' in data) {
      if (data.left === scene)
        taken.value = shell = undefined
      return
    }
    if ('joins' in data) {
      if (data.joins === scene && shell && taken.value)
        tell({ shell, of: scene })
      return
    }
    if ('shell' in data) {
      if (data.of === scene && taken.value)
        taken.value = { ...taken.value, shell: shell = data.shell }
      return
    }
    const { beginning } = data.shown.moment.history
    const isRest = here() === undefined
    if (may.value && (isRest ? beginning === atRest : sceneOf(beginning) === sceneOf(here()))) {
      if (!taken.value)
        tell({ joins: scene })
      taken.value = { ...taken.value, beginning, isRest, shown: data.shown }
    }
  }

  function onKey(event: KeyboardEvent) {
    const { key, altKey, ctrlKey, metaKey, target } = event
    if (key === 'Escape') {
      leave()
    }
    else if (
      key === 't'
      && !altKey
      && !ctrlKey
      && !metaKey
      && !(target as HTMLElement).closest?.('input, textarea, select')
    ) {
      // The letter isn't meant for the command line that opens now.
      event.preventDefault()
      void take()
    }
  }

  watch(may, is => is || leave())
  // Whoever looks at such a step for a while may take it over, unless the device is to save data.
  watch([beginning, look], ([name], _, onCleanup) => {
    if (!name || taken.value || (navigator as { connection?: { saveData?: boolean } }).connection?.saveData)
      return
    const timer = setTimeout(async () => {
      if (other)
        return void (isGenerous() ? other.prepare(look()) : other.load())
      const { prepare } = isYours ? {} : await import('./ahead.ts')
      if (name === beginning())
        prepare?.(isGenerous() ? name : undefined, look())
      void load(look())
    }, calm)
    onCleanup(() => clearTimeout(timer))
  }, { immediate: true })
  onMounted(() => {
    document.addEventListener('keydown', onKey)
    channel = new BroadcastChannel('podium live')
    channel.addEventListener('message', onTold)
  })
  onUnmounted(() => {
    document.removeEventListener('keydown', onKey)
    channel?.close()
  })
  return {
    taken,
    isStarting,
    take,
    leave,
    show: (shown: Shown) => tell({ shown }),
    showShell: (now: Shell) => tell({ shell: shell = now, of: scene }),
  }
}

import type { Ref } from 'vue'
import type { SceneProblem } from './scene-registry.ts'
import { computed, ref, shallowRef, watch } from 'vue'
import { useIsSlideActive, useNav, useSlideContext } from '#client/slide'

/** A simulation blocks the page, so it waits until a dragged slider pauses. */
const DEBOUNCE_MS = 40

export interface SimulationRequest {
  name: string
  input?: unknown
  language: string
}

interface SceneSources<T> {
  /** Returns the result if it needs no simulation. */
  find: (request: SimulationRequest) => T | SceneProblem | undefined
  simulate: (request: SimulationRequest) => Promise<T | SceneProblem>
}

interface SimulatedScene<T> {
  /** Keeps its value until the next one is ready. */
  result: Readonly<Ref<T | SceneProblem | undefined>>
  /** Render `LOADING_CLASS` while this is true, so that exports wait. */
  isPending: Readonly<Ref<boolean>>
}

/** Slidev also mounts slides to preload them. Previews and printed pages are shown without being active. */
function useIsSlideShown(): Readonly<Ref<boolean>> {
  const { $renderContext } = useSlideContext()
  const { isPrintMode } = useNav()
  const isActive = useIsSlideActive()
  return computed(() => isActive.value || isPrintMode.value || !['slide', 'presenter'].includes($renderContext.value))
}

/** Follows a scene's props, and simulates it again when they change while its slide is shown. */
export function useSimulatedScene<T>(
  getRequest: () => SimulationRequest,
  { find, simulate }: SceneSources<T>,
): SimulatedScene<T> {
  const result: Ref<T | SceneProblem | undefined> = shallowRef()
  const isPending = ref(false)
  let resultKey: string | undefined

  function setResult(key: string, value: T | SceneProblem): void {
    resultKey = key
    result.value = value
    isPending.value = false
  }

  async function update(key: string, isShown: boolean, signal: AbortSignal): Promise<void> {
    const request: SimulationRequest = JSON.parse(key)
    const known = key === resultKey ? result.value : find(request)
    if (known) return setResult(key, known)

    isPending.value = isShown
    if (!isShown) return
    if (result.value) await new Promise(resolve => setTimeout(resolve, DEBOUNCE_MS))
    if (signal.aborted) return

    const simulated = await simulate(request).catch((error: Error) => ({ title: request.name, problem: error.message }))
    if (!signal.aborted) setResult(key, simulated)
  }

  // Serializing tracks nested changes, and ignores a new object with the same content.
  watch(
    [() => JSON.stringify(getRequest()), useIsSlideShown()],
    ([key, isShown], _, onCleanup) => {
      const controller = new AbortController()
      onCleanup(() => controller.abort())
      void update(key, isShown, controller.signal)
    },
    { immediate: true },
  )

  return { result, isPending }
}

import type { StepPlayer, StepView } from '#client/pictures'
import type { ControlState } from '#scenes/slide'
import type { SceneFile } from './mount-animation.ts'
import { createControls, isRefusal, mountControlPanel } from '#components/controls'
import { VIEW_SIZE } from '#scenes/size'
import { mountAnimation } from './mount-animation.ts'

interface MountOptions {
  /** From `renderSceneControls`. */
  root: HTMLElement
  /** The picture's element. */
  container: HTMLElement
  /** The scene as written. */
  scene: SceneFile
  player: StepPlayer
}

/** A phone that rotates mounts the controls again. Each change is a new object, which identifies it. */
const changes = new WeakMap<HTMLElement, { state: ControlState }>()

let isSimulatorLoaded = false

function loadSimulator(): Promise<typeof import('./animate-change.ts')> {
  return import(/* @vite-ignore */ new URL('scenes/simulator/index.js', document.baseURI).href)
}

/** Mounts a scene that the reader can change. The first change loads the simulator. */
export function mountControls({ root, container, scene, player }: MountOptions): StepView {
  const controls = createControls(scene.controlsOptions!)
  const panel = mountControlPanel(root, controls, state => void setState(state))
  const isPortrait = scene.size[0] < VIEW_SIZE.width

  // A step without a cluster of its own, such as a changed one, opens the example's first.
  const firstLink = scene.links?.find(Boolean) ?? null

  function mountWithLinks(file: SceneFile): StepView {
    const links = file.steps.map((_, step) => file.links?.[step] || firstLink)
    return mountAnimation(container, { ...file, links })
  }

  /** The picture and its caption change in height, and the pressed button must stay under the finger. */
  function show(file: SceneFile, replace: (view: StepView) => void): void {
    const { top } = root.getBoundingClientRect()
    if (isPortrait) container.parentElement!.style.setProperty('--portrait', file.size.join('/'))
    replace(mountWithLinks(file))
    scrollBy({ top: root.getBoundingClientRect().top - top, behavior: 'instant' })
  }

  async function setState(state: ControlState): Promise<void> {
    const change = { state }
    changes.set(root, change)
    panel.update(state)
    panel.setStatus(state.length > 0 && !isSimulatorLoaded ? 'loading' : 'idle')
    if (state.length === 0) return show(scene, player.restoreSteps)

    try {
      const { animateChange } = await loadSimulator()
      const { file, steps } = await animateChange(controls, state, { language: root.dataset.language!, isPortrait })
      isSimulatorLoaded = true
      if (changes.get(root) !== change) return

      show(file, view => player.replaceSteps(view, steps))
      panel.setStatus('idle')
    } catch (error) {
      if (changes.get(root) !== change) return
      if (isRefusal(error, controls)) await setState(state.slice(0, -1))
      else console.error(error)

      panel.setStatus(isRefusal(error, controls) ? 'refused' : 'failed')
    }
  }

  const { state = [] } = changes.get(root) ?? {}
  if (state.length > 0) void setState(state)
  else panel.update(state)

  return mountWithLinks(scene)
}

import type { StepView } from '#client/pictures'
import type { MountedDrawing } from '#scenes/animation'
import type { StepDrawing } from '#scenes/shapes'
import type { ControlsOptions } from '#scenes/slide'
import type { PackedAnimation } from './scene-animation.ts'
import { adoptDrawing, createTransitionPlayer, mountDrawing, renderDrawingMarkup, showDrawing } from '#scenes/animation'
import { unpackDrawings } from './scene-animation.ts'

export interface SceneFile extends PackedAnimation, Pick<StepView, 'links'> {
  altTexts: string[]
  controlsOptions?: ControlsOptions
}

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')

/** Creates the element that holds the drawings, scaled to the container's width. */
function createRoot(container: HTMLElement, [width, height]: PackedAnimation['size']): HTMLElement {
  const root = document.createElement('div')
  root.className = 'view-picture live'
  root.setAttribute('role', 'img')
  Object.assign(root.style, { width: `${width}px`, height: `${height}px`, transformOrigin: '0 0' })

  container.replaceChildren(root)
  new ResizeObserver(() => (root.style.transform = `scale(${container.clientWidth / width})`)).observe(container)
  return root
}

/** Mounts a scene's drawings. The change to the next step is animated. */
export function mountAnimation(container: HTMLElement, file: SceneFile): StepView {
  const { links, altTexts, ...animation } = file
  const drawings = unpackDrawings(animation)
  const root = createRoot(container, animation.size)
  const motion = createTransitionPlayer()

  const mounted = new Map<StepDrawing, MountedDrawing>()
  let current: StepDrawing | undefined

  function show(step: number): void {
    root.setAttribute('aria-label', altTexts[step]!)
    const next = drawings[step]!
    if (!current) {
      // The first step to be shown has no transition.
      root.innerHTML = renderDrawingMarkup(next)
      mounted.set(next, adoptDrawing(root, next))
      current = next
    }
    if (next === current) return

    motion.stop()
    const before = mounted.get(current)!
    const after = mounted.get(next) ?? mountDrawing(root, next, before, step > current.index ? 'later' : 'earlier')
    mounted.set(next, after)

    showDrawing(after, before)
    if (step === current.index + 1 && !reducedMotion.matches) motion.start(before, after, 'messages')
    current = next
  }

  return { show, links }
}

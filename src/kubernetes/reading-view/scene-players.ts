import type { SceneExtras } from '../../build/reading-view/page-picture.ts'
import type { StepDrawing } from '../view/draw/drawing-pieces.ts'
import type { MountedDrawing } from '../view/mounted-drawing.ts'
import type { PackedAnimation } from './scene-animation.ts'
import { adoptDrawing, mountDrawing, renderDrawingMarkup, showDrawing } from '../view/mounted-drawing.ts'
import { createTransitionPlayer } from '../view/play-transitions.ts'
import { unpackDrawings } from './scene-animation.ts'

const narrowScreen = matchMedia('(max-width: 640px)')
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')

/** A mounted scene that shows one step at a time. */
interface StepView {
  go: (step: number) => void
  links?: SceneExtras['links']
}

async function mountStepView(container: HTMLElement): Promise<StepView> {
  const animation = (await fetch(
    `scenes/${container.dataset.file}.${narrowScreen.matches ? 'portrait' : 'wide'}.json`,
  ).then(response => response.json())) as PackedAnimation & Pick<SceneExtras, 'links'>
  const drawings = unpackDrawings(animation)
  const [width, height] = animation.size
  const root = document.createElement('div')
  root.className = 'view-picture live'
  Object.assign(root.style, { width: `${width}px`, height: `${height}px`, transformOrigin: '0 0' })
  container.replaceChildren(root)
  new ResizeObserver(() => (root.style.transform = `scale(${container.clientWidth / width})`)).observe(container)

  const motion = createTransitionPlayer()
  let current: StepDrawing = drawings[0]!
  root.innerHTML = renderDrawingMarkup(current)
  const mountedDrawings = new Map<StepDrawing, MountedDrawing>([[current, adoptDrawing(root, current)]])
  return {
    links: animation.links,
    go(step) {
      const next = drawings[step]!
      if (next === current) return
      motion.stop()
      const before = mountedDrawings.get(current)!
      if (!mountedDrawings.has(next))
        mountedDrawings.set(next, mountDrawing(root, next, before, step > current.index ? 'later' : 'earlier'))
      showDrawing(mountedDrawings.get(next)!, before)
      if (step === current.index + 1 && !reducedMotion.matches)
        motion.start(before, mountedDrawings.get(next)!, 'messages')
      current = next
    },
  }
}

/** Makes a scene's drawing follow the sentence that is scrolled beneath it. */
function setupScene(figure: HTMLElement, words: Record<string, string>): void {
  const container = figure.querySelector<HTMLElement>('.picture')!
  const stage = figure.querySelector<HTMLElement>('.stage')
  const sentences = [...figure.querySelectorAll<HTMLElement>('.sentences li')]
  const marks = [...figure.querySelectorAll('.bar i')]
  const position = figure.querySelector('.position')
  const interactiveLink = figure.querySelector<HTMLAnchorElement>('.try')
  let view: StepView | undefined
  let step = -1

  const updateLink = () => {
    if (!interactiveLink) return
    const hash = sentences[step]?.dataset.runs ?? view?.links?.[step]
    interactiveLink.hidden = !hash
    interactiveLink.hash = hash ?? ''
  }
  const draw = async () => {
    view = await mountStepView(container)
    view.go(Math.max(step, 0))
    updateLink()
  }
  new IntersectionObserver(
    (entries, observer) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) {
        observer.disconnect()
        void draw()
        narrowScreen.addEventListener('change', () => void draw())
      }
    },
    { rootMargin: '1200px' },
  ).observe(figure)
  if (!stage) return

  const go = (next: number) => {
    if (next === step) return
    step = next
    sentences.forEach((sentence, index) => sentence.classList.toggle('now', index === next))
    marks.forEach((mark, index) => mark.classList.toggle('past', index <= next))
    position!.textContent = words
      .position!.replace('{step}', String(next + 1))
      .replace('{count}', String(sentences.length))
    container.setAttribute('aria-label', sentences[next]!.textContent!)
    updateLink()
    view?.go(next)
  }
  /** Selects the first sentence that is more than half below the drawing. */
  const syncStepToScroll = () => {
    const stageBottom = stage.getBoundingClientRect().bottom
    const index = sentences.findIndex(
      sentence => sentence.getBoundingClientRect().top + sentence.offsetHeight / 2 > stageBottom,
    )
    go(index < 0 ? sentences.length - 1 : index)
  }
  /** Scrolls a sentence to just below the drawing. */
  const scrollToStep = (next: number) => {
    const sentence = sentences[Math.min(Math.max(next, 0), sentences.length - 1)]!
    scrollBy({
      top: sentence.getBoundingClientRect().top - stage.getBoundingClientRect().bottom,
      behavior: reducedMotion.matches ? 'instant' : 'smooth',
    })
  }
  container.setAttribute('role', 'img')
  go(0)
  container.addEventListener('click', () => scrollToStep(step + 1))
  sentences.forEach((sentence, index) =>
    sentence.addEventListener('click', () => String(getSelection()) || scrollToStep(index)),
  )
  /** Only scenes in the viewport measure their sentences. */
  let isNear = false
  new IntersectionObserver(entries => {
    isNear = entries.at(-1)!.isIntersecting
    if (isNear) syncStepToScroll()
  }).observe(figure)
  addEventListener('scroll', () => isNear && requestAnimationFrame(syncStepToScroll), { passive: true })
  addEventListener('keydown', event => {
    const { top, bottom } = figure.getBoundingClientRect()
    const isInView = top < innerHeight / 2 && bottom > innerHeight / 2
    const direction = { ArrowRight: 1, ArrowLeft: -1 }[event.key]
    if (
      direction &&
      isInView &&
      // The header's search field is in a shadow root.
      !(event.composedPath()[0] instanceof HTMLInputElement) &&
      !event.altKey &&
      !event.metaKey &&
      !event.ctrlKey
    ) {
      event.preventDefault()
      scrollToStep(step + direction)
    }
  })
}

export function setupScenes(words: Record<string, string>): void {
  document.querySelectorAll<HTMLElement>('.scene').forEach(figure => setupScene(figure, words))
}

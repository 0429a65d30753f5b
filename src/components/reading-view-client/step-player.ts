import type { StepView } from '../picture-steps.ts'
import { findEnlargeableImage } from './lightbox.ts'
import { loadPicture } from './load-picture.ts'

/** Shows one step of a picture at a time: its frame, and its caption. */
function setupPlayer(figure: HTMLElement, messages: Record<string, string>): void {
  const stage = figure.querySelector<HTMLElement>('.stage')!
  const list = figure.querySelector('.step-list')!
  const items = [...list.querySelectorAll('li')]
  const position = figure.querySelector('.position bdi')
  const previous = figure.querySelector('.previous-step')
  const next = figure.querySelector('.next-step')
  const tryLink = figure.querySelector<HTMLAnchorElement>('.try')

  let view: StepView | undefined
  let step = 0

  function renderControls(): void {
    position?.replaceChildren(messages.position!.replace('{step}', `${step + 1}`).replace('{count}', `${items.length}`))
    // A disabled button would lose the focus.
    previous?.setAttribute('aria-disabled', String(step === 0))
    next?.setAttribute('aria-disabled', String(step === items.length - 1))

    if (tryLink) {
      tryLink.hash = items[step]!.dataset.runs ?? view?.links?.[step] ?? ''
      tryLink.hidden = !tryLink.hash
    }
  }

  function render(): void {
    items.forEach((item, index) => item.classList.toggle('now', index === step))
    view?.show(step)
    renderControls()
  }

  function move(offset: number): void {
    if (!items[step + offset]) return

    step += offset
    render()
    list.scrollTop = 0
    stage.scrollIntoView({ block: 'nearest' })
  }

  render()
  list.setAttribute('aria-live', 'polite')
  loadPicture(figure, mounted => {
    view = mounted
    render()
  })

  previous?.addEventListener('click', () => move(-1))
  next?.addEventListener('click', () => move(1))
  figure.querySelector('.picture')!.addEventListener('click', ({ target }) => findEnlargeableImage(target) || move(1))
}

/** The focused player if it is on screen, or else the one that has the most of the screen. */
function findActiveStage(): Element | undefined {
  const getVisibleHeight = (stage: Element) => {
    const { top, bottom } = stage.getBoundingClientRect()
    return Math.min(bottom, innerHeight) - Math.max(top, 0)
  }
  const visible = [...document.querySelectorAll('.stage:has(.step-controls)')]
    .filter(stage => getVisibleHeight(stage) > 0)
    .sort((a, b) => getVisibleHeight(b) - getVisibleHeight(a))

  return visible.find(stage => stage.matches(':focus-within')) ?? visible[0]
}

function handleArrowKey(event: KeyboardEvent): void {
  if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return
  if (event.altKey || event.metaKey || event.ctrlKey || event.shiftKey) return
  // These use the keys themselves. The header's search field is in a shadow root.
  if ((event.composedPath()[0] as Element).closest('input, video, audio, dialog, pre, .wide-table')) return

  const isForward = (event.key === 'ArrowRight') !== (document.dir === 'rtl')
  const button = findActiveStage()?.querySelector<HTMLElement>(isForward ? '.next-step' : '.previous-step')
  if (!button) return

  event.preventDefault()
  button.click()
}

export function setupStepPlayers(messages: Record<string, string>): void {
  document.querySelectorAll<HTMLElement>('.player').forEach(figure => setupPlayer(figure, messages))
  addEventListener('keydown', handleArrowKey)
}

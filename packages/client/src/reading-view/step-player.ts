import type { StepPlayer, StepView } from '../picture-steps.ts'
import { findStillStep } from '../picture-steps.ts'
import { findEnlargeableImage } from './lightbox.ts'
import { loadPicture, narrowScreen } from './load-picture.ts'

function createItem(caption = ''): HTMLLIElement {
  const item = document.createElement('li')
  item.append(Object.assign(document.createElement('p'), { textContent: caption }))
  return item
}

/** Shows one step of a picture at a time: its frame, and its caption. */
function setupPlayer(figure: HTMLElement, messages: Record<string, string>, stylesUrl?: string): void {
  const stage = figure.querySelector<HTMLElement>('.stage')!
  const list = figure.querySelector('.step-list')!
  const pageItems = [...list.querySelectorAll('li')]
  const stepPrefix = figure.querySelector('.step-anchor')!.id.replace(/\d+$/, '')
  const stepIds = pageItems.map((_, index) => `${stepPrefix}${index + 1}`)
  const opensAtStart = narrowScreen.matches && figure.hasAttribute('data-opens-at-start')
  const openingStep = opensAtStart ? 0 : pageItems.findIndex(item => item.matches('.now'))
  const position = figure.querySelector('.position bdi')
  const previous = figure.querySelector('.previous-step')
  const next = figure.querySelector<HTMLElement>('.next-step')
  const tryLink = figure.querySelector<HTMLAnchorElement>('.try')

  let view: StepView | undefined
  let items = pageItems
  let step = openingStep

  function renderControls(): void {
    position?.replaceChildren(messages.position!.replace('{step}', `${step + 1}`).replace('{count}', `${items.length}`))
    // A disabled button would lose the focus.
    previous?.setAttribute('aria-disabled', String(step === 0))
    next?.setAttribute('aria-disabled', String(step === items.length - 1))

    if (tryLink) {
      tryLink.hash = view?.links?.[step] ?? ''
      tryLink.hidden = !tryLink.hash
    }
  }

  function render(): void {
    items.forEach((item, index) => item.classList.toggle('now', index === step))
    view?.show(step)
    renderControls()
  }

  function goTo(target: number, block: ScrollLogicalPosition = 'nearest'): void {
    if (!items[target]) return

    step = target
    render()
    list.scrollTop = 0
    stage.scrollIntoView({ block })
  }

  function setItems(newItems: HTMLLIElement[]): void {
    items = newItems
    list.replaceChildren(...items)
  }

  function openLinkedStep(): void {
    const linked = stepIds.findIndex(id => [id, encodeURIComponent(id)].includes(location.hash.slice(1)))
    goTo(linked, 'start')
  }

  const player: StepPlayer = {
    figure,
    get step() {
      return step
    },
    replaceSteps(newView, steps) {
      view = newView
      step = findStillStep(steps)
      setItems(steps.map(({ caption }) => createItem(caption)))
      render()
    },
    restoreSteps(pageView) {
      view = pageView
      step = openingStep
      setItems(pageItems)
      render()
    },
  }

  render()
  list.setAttribute('aria-live', 'polite')
  loadPicture(player, stylesUrl, mounted => {
    // A rotated screen mounts the page's own steps again.
    if (items !== pageItems) return player.restoreSteps(mounted)

    view = mounted
    render()
  })

  openLinkedStep()
  addEventListener('hashchange', openLinkedStep)

  previous?.addEventListener('click', () => goTo(step - 1))
  next?.addEventListener('click', () => goTo(step + 1))
  figure
    .querySelector('.picture')!
    .addEventListener('click', ({ target }) => findEnlargeableImage(target) || goTo(step + 1))
  figure.querySelector('.restart')?.addEventListener('click', event => {
    event.preventDefault()
    goTo(0)
    next?.focus({ preventScroll: true })
  })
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

export function setupStepPlayers(messages: Record<string, string>, stylesUrl?: string): void {
  document.querySelectorAll<HTMLElement>('.player').forEach(figure => setupPlayer(figure, messages, stylesUrl))
  addEventListener('keydown', handleArrowKey)
}

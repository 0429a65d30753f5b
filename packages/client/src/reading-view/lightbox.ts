import { scopeClonedDrawings } from '../diagram/drawing-ids.ts'
import { createButton } from './create-button.ts'

const LANDSCAPE_ONLY = 'span.drawing:not(:has(.portrait)), .player:not(:has([data-portrait]))'

const narrowScreen = matchMedia('(max-width: 640px)')

function openLightbox(image: Element | null | undefined, words: Record<string, string>): void {
  if (!image) return

  const dialog = document.createElement('dialog')
  dialog.className = 'large'
  dialog.append(
    createButton(words.close!, () => dialog.close()),
    image.cloneNode(true),
  )
  scopeClonedDrawings([dialog], 'large')
  dialog.addEventListener('close', () => dialog.remove())
  document.body.append(dialog)
  dialog.showModal()
}

/**
 * On a phone, tapping a reduced image, or a picture without a portrait variant, opens it at full size. A table's images
 * are reduced on any screen.
 */
export function findEnlargeableImage(target: EventTarget | null): Element | undefined {
  if (!(target instanceof Element) || !(narrowScreen.matches || target.matches('.cell-image'))) return undefined

  const image = target.closest('img, svg')?.closest(LANDSCAPE_ONLY)?.querySelector('svg') ?? target.closest('img')
  if (!image || image.closest('a')) return undefined
  return image instanceof HTMLImageElement && image.naturalWidth <= image.clientWidth ? undefined : image
}

export function setupLightbox(words: Record<string, string>): void {
  for (const picture of document.querySelectorAll(LANDSCAPE_ONLY)) {
    const opener = createButton(words.large!, () => openLightbox(picture.querySelector('svg'), words))
    opener.className = 'enlarge'
    picture.append(opener)
  }
  document
    .querySelector('main')!
    .addEventListener('click', ({ target }) => openLightbox(findEnlargeableImage(target), words))
}

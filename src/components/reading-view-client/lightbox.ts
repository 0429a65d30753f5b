import { createButton } from './create-button.ts'

const narrowScreen = matchMedia('(max-width: 640px)')

function openLightbox(image: Element, words: Record<string, string>): void {
  const dialog = document.createElement('dialog')
  dialog.className = 'large'
  dialog.append(
    createButton(words.close!, () => dialog.close()),
    image.cloneNode(true),
  )
  dialog.addEventListener('close', () => dialog.remove())
  document.body.append(dialog)
  dialog.showModal()
}

/** On a phone, tapping an image, or a diagram without a portrait variant, opens it at full size. */
export function setupLightbox(words: Record<string, string>): void {
  for (const drawing of document.querySelectorAll<HTMLElement>('span.drawing:not(:has(.portrait))')) {
    const image = drawing.querySelector('svg')!
    const opener = createButton(words.large!, () => openLightbox(image, words))
    opener.className = 'enlarge'
    drawing.append(opener)
  }
  document.querySelector('main')!.addEventListener('click', ({ target }) => {
    const image = target instanceof Element ? target.closest('img, span.drawing:not(:has(.portrait)) svg') : null
    if (
      narrowScreen.matches &&
      image &&
      !image.closest('a') &&
      (!(image instanceof HTMLImageElement) || image.naturalWidth > image.clientWidth)
    ) {
      openLightbox(image, words)
    }
  })
}

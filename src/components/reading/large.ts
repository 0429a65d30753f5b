import { button } from './element.ts'

const narrow = matchMedia('(max-width: 640px)')

function open(picture: Element, words: Record<string, string>): void {
  const dialog = document.createElement('dialog')
  dialog.className = 'large'
  dialog.append(button(words.close!, () => dialog.close()), picture.cloneNode(true))
  dialog.addEventListener('close', () => dialog.remove())
  document.body.append(dialog)
  dialog.showModal()
}

/**
 * What is drawn wide and has no other drawing for a phone is small there:
 * a tap opens it at its own size, and so it does a picture.
 */
export function enlarge(words: Record<string, string>): void {
  for (const drawing of document.querySelectorAll<HTMLElement>('span.drawing:not(:has(.upright))')) {
    const picture = drawing.querySelector('svg')!
    const opener = button(words.large!, () => open(picture, words))
    opener.className = 'enlarge'
    drawing.append(opener)
  }
  document.querySelector('main')!.addEventListener('click', ({ target }) => {
    const picture = target instanceof Element ? target.closest('img, span.drawing:not(:has(.upright)) svg') : null
    if (
      narrow.matches
      && picture
      && !picture.closest('a')
      && (!(picture instanceof HTMLImageElement) || picture.naturalWidth > picture.clientWidth)
    ) {
      open(picture, words)
    }
  })
}

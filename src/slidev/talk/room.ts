import type { DeckMessage } from '../deck-message.ts'
import type { Look } from './place.ts'
import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { selectors } from '../private.ts'
import { leadsRoom } from './window.ts'
import { wire } from './wire.ts'

const words = {
  en: 'The room’s screen is black: b, or any step, brings the slide back',
  fr: 'L’écran de la salle est noir : b, ou tout pas, ramène la diapositive',
}

/**
 * `b` and `.`, one of which a clicker's black button sends, make the room's screen black;
 * `z` enlarges what the pointer is on. The same key again, or any step, brings the whole slide back.
 * `a` (again) plays the last step of a scene again, slowly.
 * The presenter's view keeps the slide, and says so in a message.
 * @returns what to call at each step of a person
 */
export function showRoom(message: (message: DeckMessage) => void, language: 'en' | 'fr'): () => void {
  const { tell, listen } = wire<Look>('look')
  const { isPlaying, isPrintMode, router } = useNav()
  const { classList, style } = document.documentElement
  let look: Look = {}
  /** Where the pointer is on the slide, in % of its size. */
  let pointer = { x: 50, y: 50 }

  function show() {
    classList.toggle('black-screen', look.isBlack === true && isPlaying.value && !isPrintMode.value)
    classList.toggle('part-enlarged', look.part !== undefined)
    if (look.part)
      style.setProperty('--part', `${look.part.x}% ${look.part.y}%`)
    message({ text: look.isBlack ? words[language] : '', isFailure: false })
  }
  function take(told: Look) {
    if ((told.again ?? 0) > (look.again ?? 0))
      window.dispatchEvent(new Event('podium:again'))
    look = told
    show()
  }
  /**
   * Who reads along on another machine changes their own screen alone.
   * The next key builds on this one, even if nobody has answered yet.
   */
  function act(next: Look) {
    take(next)
    if (leadsRoom(router.currentRoute.value))
      tell(next)
  }
  listen(take)
  watch(isPlaying, show)

  window.addEventListener('pointermove', ({ clientX, clientY }) => {
    const box = document.querySelector(selectors.canvas)?.getBoundingClientRect()
    if (!box || look.part)
      return
    const share = (at: number, from: number, size: number) =>
      Math.round(Math.min(100, Math.max(0, ((at - from) / size) * 100)))
    pointer = { x: share(clientX, box.left, box.width), y: share(clientY, box.top, box.height) }
  }, { passive: true })
  window.addEventListener('keydown', ({ key, target, repeat, ctrlKey, metaKey, altKey }) => {
    if (
      repeat
      || ctrlKey
      || metaKey
      || altKey
      || (target as Element).closest?.('input, textarea, select, [contenteditable]')
    ) {
      return
    }
    if (key === 'b' || key === '.')
      act({ ...look, isBlack: !look.isBlack })
    else if (key === 'z')
      act({ ...look, part: look.part ? undefined : pointer })
    else if (key === 'a')
      act({ ...look, again: (look.again ?? 0) + 1 })
  })
  window.addEventListener('pointerdown', () => classList.contains('black-screen') && act({}))
  return () => {
    if (Object.keys(look).length > 0)
      act({})
  }
}

import type { ParsedDrawing } from '../drawing-registry.ts'

type Captions = NonNullable<ParsedDrawing['captions']>

/**
 * Gives a diagram its slide's captions: the opening one, one per click, and optionally a summary for the PDF. A caption
 * that starts with the name of its step's first node shows that name in the node's colour.
 */
export function replaceCaptions(own: Captions, written?: readonly string[]): Captions {
  if (!written) return own
  const steps = own.steps.map(({ actor, name }, at) => {
    const words = written[at + 1] ?? ''
    return name && words.startsWith(`${name} `) ? { actor, name, words: words.slice(name.length + 1) } : { words }
  })
  return { ...own, first: written[0], steps, answer: written[steps.length + 1] ?? own.answer }
}

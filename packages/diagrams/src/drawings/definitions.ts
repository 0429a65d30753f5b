import type { Attributes } from './render-tag.ts'
import { renderTag } from './render-tag.ts'

/** A drawing's gradients, clip paths and filters. Equal ones share an ID, so a part's states compare equal too. */
export class Definitions {
  readonly #entries = new Map<string, { id: string; markup: string }>()

  /** Returns a reference to the element. */
  add(name: string, attributes: Attributes, content: string): string {
    const key = renderTag(name, attributes, content)
    const id = this.#entries.get(key)?.id ?? `dr-id-${this.#entries.size}`

    this.#entries.set(key, { id, markup: renderTag(name, { id, ...attributes }, content) })
    return `url(#${id})`
  }

  /** They stay outside the parts, because a clip path in a hidden part would be empty. */
  render(): string {
    const content = Array.from(this.#entries.values(), ({ markup }) => markup).join('')
    return content && renderTag('defs', {}, content)
  }
}

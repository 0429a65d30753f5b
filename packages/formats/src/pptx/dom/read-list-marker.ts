import type { ListMarker } from '../types.ts'
import { parseListLabel } from '../list-labels.ts'

const MAX_START_NUMBER = 32_767

function readLabel(item: Element): string | undefined {
  return item
    .querySelector(':scope > .list-marker, :scope > p > .list-marker, :scope > button .list-marker')
    ?.textContent.trim()
}

/** Returns an item's marker. A label that PowerPoint can't number, such as `2.1`, stays in the text. */
export function readMarker(item: Element, position: number): { marker?: ListMarker; label?: string } {
  const list = item.parentElement
  const label = readLabel(item)
  if (label) {
    const marker = parseListLabel(
      label,
      Array.from(list?.children ?? [], sibling => readLabel(sibling) ?? ''),
    )
    return marker ? { marker } : { label }
  }
  const checkbox = item.querySelector<HTMLInputElement>(':scope > input, :scope > :is(p, label) > input')
  if (checkbox) return { marker: { type: 'bullet', character: checkbox.checked ? '☑' : '☐' } }
  if (!(list instanceof HTMLOListElement)) {
    // A layout may remove the bullet, or replace it with a sign.
    const { content } = getComputedStyle(item, '::before')
    if (content === 'none' && item.closest('.podium')) return {}
    return { marker: { type: 'bullet', character: /^"(.)"$/u.exec(content)?.[1] ?? '•' } }
  }
  // Choices without a number start with their own letter.
  if (list.matches('.choices') && !item.querySelector('button > b')) return {}
  const number = list.start + position
  if (list.start < 1 || number > MAX_START_NUMBER) return { label: `${number}.` }
  const scheme = list.matches('.choices') ? 'alphaLcPeriod' : 'arabicPeriod'
  return { marker: { type: 'number', scheme, start: number } }
}

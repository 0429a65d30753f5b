import type { Ref } from 'vue'
import { onMounted, onUpdated } from 'vue'

/** Cells that say no, in small letters. */
const denials = new Set([
  '',
  '-',
  '–',
  '—',
  '✗',
  '✘',
  '❌',
  '0',
  'n/a',
  'no',
  'none',
  'never',
  'nobody',
  'non',
  'jamais',
  'aucun',
  'aucune',
  'nein',
  'nie',
  'kein',
  'keine',
  'nunca',
  'ninguno',
  'ninguna',
  'não',
  'nenhum',
  'mai',
  'nessuno',
  'nee',
  'nooit',
  'nej',
  'aldrig',
  'нет',
  'никогда',
  '否',
  '无',
  'いいえ',
  'なし',
  '아니요',
  'لا',
])
/** Longer cells are read, not seen at a glance: they keep the colour of text. */
const glance = 18

const nameIn = (element: Element) => (element.textContent ?? '').replace(/\s+/g, ' ').trim().toLowerCase()

/** Gives an element a part's colour, for the style sheet. */
function mark(element: Element, colour: number, name: string): void {
  element.classList.add(name)
  ;(element as HTMLElement).style.setProperty('--hue', `var(--part-${colour})`)
}

function markTable(table: HTMLTableElement, colourOf: (element: Element) => number | undefined): void {
  const [head, ...rows] = [...table.rows]
  for (const [column, cell] of [...head?.cells ?? []].entries()) {
    const colour = column === 0 ? undefined : colourOf(cell)
    if (colour === undefined)
      continue
    mark(cell, colour, 'of-part')
    table.classList.add('in-colours')
    const cells = rows.flatMap(row => row.cells[column] ?? [])
    if (cells.every(one => nameIn(one).length <= glance))
      cells.filter(one => !denials.has(nameIn(one))).forEach(one => mark(one, colour, 'of-part'))
  }
  for (const cell of rows.flatMap(row => row.cells[0] ?? [])) {
    const colour = colourOf(cell)
    if (colour !== undefined)
      mark(cell, colour, 'part')
  }
}

/**
 * Gives tables and code the colours that an article's diagrams have given its parts:
 * a column or a row that is called like one, and its name in code.
 * @param root what a slide shows
 * @param parts colours by names in small letters
 */
export function colourParts(root: Element, parts: Readonly<Record<string, number>>): void {
  const colourOf = (element: Element) => Object.hasOwn(parts, nameIn(element)) ? parts[nameIn(element)] : undefined
  root.querySelectorAll('table').forEach(table => markTable(table, colourOf))
  for (const code of root.querySelectorAll(':not(pre) > code, pre .line:not(.slidev-code-dishonored) > span')) {
    const colour = colourOf(code)
    if (colour !== undefined)
      mark(code, colour, 'part')
  }
}

/** Keeps the parts of a slide in their colours, also after its article was saved. */
export function usePartColours(
  root: Ref<Element | null>,
  parts: () => Readonly<Record<string, number>> | undefined,
): void {
  const show = () => {
    const colours = parts()
    if (colours && root.value)
      colourParts(root.value, colours)
  }
  onMounted(show)
  onUpdated(show)
}

import type { Ref } from 'vue'
import { onMounted, onUpdated } from 'vue'

/** Lower-case cell values that mean "no". */
const NEGATIVE_CELLS = new Set([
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
/** Longer cells are read rather than scanned, so they keep the text colour. */
const MAX_COLOURED_CELL_LENGTH = 18

const getNormalizedText = (element: Element) => (element.textContent ?? '').replace(/\s+/g, ' ').trim().toLowerCase()

function applyColour(element: Element, colour: number, name: string): void {
  element.classList.add(name)
  ;(element as HTMLElement).style.setProperty('--hue', `var(--part-${colour})`)
}

function colourTable(table: HTMLTableElement, findColour: (element: Element) => number | undefined): void {
  // With merged cells, a cell's index isn't its column.
  if (table.querySelector('[colspan], [rowspan]')) return
  const [head, ...rows] = [...table.rows]
  for (const [column, cell] of [...(head?.cells ?? [])].entries()) {
    const colour = column === 0 ? undefined : findColour(cell)
    if (colour === undefined) continue
    applyColour(cell, colour, 'of-part')
    table.classList.add('in-colours')
    const cells = rows.flatMap(row => row.cells[column] ?? [])
    if (cells.every(bodyCell => getNormalizedText(bodyCell).length <= MAX_COLOURED_CELL_LENGTH))
      cells
        .filter(bodyCell => !NEGATIVE_CELLS.has(getNormalizedText(bodyCell)))
        .forEach(bodyCell => applyColour(bodyCell, colour, 'of-part'))
  }
  for (const cell of rows.flatMap(row => row.cells[0] ?? [])) {
    const colour = findColour(cell)
    if (colour !== undefined) applyColour(cell, colour, 'part')
  }
}

/**
 * Applies the colours of an article's diagram parts to table columns, rows and code that have the same name.
 * @param root the slide's content
 * @param parts colour indexes by lower-case name
 */
export function applyPartColours(root: Element, parts: Readonly<Record<string, number>>): void {
  const findColour = (element: Element) =>
    Object.hasOwn(parts, getNormalizedText(element)) ? parts[getNormalizedText(element)] : undefined
  root.querySelectorAll('table').forEach(table => colourTable(table, findColour))
  for (const code of root.querySelectorAll(':not(pre, .on-field *, .on-panel *) > code')) {
    const colour = findColour(code)
    if (colour !== undefined) applyColour(code, colour, 'part')
  }
}

/** Applies part colours on mount and after each hot update. */
export function usePartColours(
  root: Ref<Element | null>,
  parts: () => Readonly<Record<string, number>> | undefined,
): void {
  const update = () => {
    const colours = parts()
    if (colours && root.value) applyPartColours(root.value, colours)
  }
  onMounted(update)
  onUpdated(update)
}

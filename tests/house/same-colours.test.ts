import { expect, it } from 'vitest'
import { drawOutline } from '../../src/diagrams/art.ts'
import { inColours, withSameColours } from '../../src/diagrams/same-colours.ts'

/** A drawing that unfolds: each part with its colour, and an arrow from the first. */
function drawing(kind: 'sequence' | 'flowchart', parts: Record<string, number>): string {
  const style = (colour: number) => ` style="--hue:var(--part-${colour});--on:var(--paper)"`
  const nodes = Object.entries(parts).map(
    ([name, colour], i) =>
      `<g class="node"${style(colour)} data-node="n${i}"><rect/>`
      + `<text x="1">${name.replace(' ', '</text><text>')}</text></g>`,
  )
  return `<svg data-film="{&quot;kind&quot;:&quot;${kind}&quot;}" class="diagram">\n`
    + `<g class="edge"${style(Object.values(parts)[0]!)} data-from="n0" data-to="n1"></g>\n`
    + `${nodes.join('\n')}\n</svg>`
}
function coloursIn(svg: string) {
  return [...svg.matchAll(/<g class="(?:node|edge)"(?: style="--hue:var\(--part-(\d)\))?/g)]
    .map(([, colour]) => colour ?? '-')
    .join('')
}

it('gives a part of a deck the same colour in all its diagrams', () => {
  const { drawings, colours } = withSameColours(new Map([
    ['parts', drawing('flowchart', { 'browser': 0, 'CDN': 0, 'app 2': 0, 'database': 2, 'queue': 4 })],
    ['login', drawing('sequence', { 'Browser': 0, 'App': 1, 'Identity provider': 2, 'Database': 3 })],
    ['reset', drawing('sequence', { App: 0, Mail: 1, Browser: 2, Clerk: 3 })],
    ['alone', drawing('flowchart', { sun: 0, moon: 1 })],
  ]))
  expect(colours).toEqual({ 'browser': 0, 'app': 1, 'identity provider': 2, 'database': 3, 'mail': 4, 'clerk': 3 })
  // The arrow has the colour of who sends. Whom no sequence shows has none that is somebody's;
  // a diagram without any of them keeps its own.
  expect([...drawings.values()].map(coloursIn)).toEqual(['00-13-', '00123', '11403', '001'])
})

it('paints a drawing for a phone in the same colours', () => {
  const plain = drawing('flowchart', { 'Browser': 0, 'Identity provider': 1, 'CDN': 2 }).replace(/ style="[^"]*"/g, '')
  expect(coloursIn(inColours(plain, { 'browser': 3, 'identity provider': 4 }))).toBe('334-')
})

it('shows how an article without diagrams is built, where it has a shape', () => {
  const passage = (line: number, level: number, length: number) => ({ line, level, length })
  expect(drawOutline([passage(1, 2, 100), passage(9, 2, 100)])).toBeUndefined()
  const art = drawOutline([passage(1, 2, 100), passage(9, 3, 400), passage(20, 2, 1600)])!
  expect([...art.matchAll(/data-line="(\d+)"/g)].map(([, line]) => line)).toEqual(['1', '9', '20'])
  const widths = [...art.matchAll(/d="M([\d.]+) [\d.]+H([\d.]+)"/g)].map(([, from, to]) => Number(to) - Number(from))
  expect(widths[2]! > widths[1]! && widths[1]! > widths[0]!).toBe(true)
  // Of a long one, its chapters.
  const long = Array.from({ length: 40 }, (_, i) => passage(i + 1, i % 8 === 0 ? 2 : 3, 100))
  expect(drawOutline(long)!.match(/data-line/g)).toHaveLength(5)
  expect(drawOutline(long.map(one => ({ ...one, level: 2 })))!.match(/data-line/g)!.length).toBeLessThanOrEqual(11)
})

import { expect, it } from 'vitest'
import { applyNodeColours, unifyNodeColours } from '../../src/diagrams/unify-node-colours.ts'

/** An unfolding diagram with coloured nodes and an edge from the first. */
function createSvg(kind: 'sequence' | 'flowchart', parts: Record<string, number>): string {
  const createStyle = (colour: number) => ` style="--hue:var(--part-${colour});--on:var(--paper)"`
  const nodes = Object.entries(parts).map(
    ([name, colour], i) =>
      `<g class="node"${createStyle(colour)} data-node="n${i}"><rect/>` +
      `<text x="1">${name.replace(' ', '</text><text>')}</text></g>`,
  )
  return (
    `<svg data-film="{&quot;kind&quot;:&quot;${kind}&quot;}" class="diagram">\n` +
    `<g class="edge"${createStyle(Object.values(parts)[0]!)} data-from="n0" data-to="n1"></g>\n` +
    `${nodes.join('\n')}\n</svg>`
  )
}
function readColours(svg: string) {
  return [...svg.matchAll(/<g class="(?:node|edge)"(?: style="--hue:var\(--part-(\d)\))?/g)]
    .map(([, colour]) => colour ?? '-')
    .join('')
}

it('gives a node the same colour in all diagrams of a deck', () => {
  const { drawings, colours } = unifyNodeColours(
    new Map([
      ['parts', createSvg('flowchart', { 'browser': 0, 'CDN': 0, 'app 2': 0, 'database': 2, 'queue': 4 })],
      ['login', createSvg('sequence', { 'Browser': 0, 'App': 1, 'Identity provider': 2, 'Database': 3 })],
      ['reset', createSvg('sequence', { App: 0, Mail: 1, Browser: 2, Clerk: 3 })],
      ['alone', createSvg('flowchart', { sun: 0, moon: 1 })],
    ]),
  )
  expect(colours).toEqual({ 'browser': 0, 'app': 1, 'identity provider': 2, 'database': 3, 'mail': 4, 'clerk': 3 })
  // An edge has its sender's colour. Nodes that are in no sequence don't use a participant's colour. A diagram without
  // participants is unchanged.
  expect([...drawings.values()].map(readColours)).toEqual(['00-13-', '00123', '11403', '001'])
})

it('applies the same colours to the portrait variant', () => {
  const plain = createSvg('flowchart', { 'Browser': 0, 'Identity provider': 1, 'CDN': 2 }).replace(
    / style="[^"]*"/g,
    '',
  )
  expect(readColours(applyNodeColours(plain, { 'browser': 3, 'identity provider': 4 }))).toBe('334-')
})

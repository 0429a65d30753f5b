/** `podium outline --with` of 0.14.0 saved these drawings in an outline. */
import { expect, it } from 'vitest'
import { readText } from '../talk/create-clone.ts'
import { compileFixture } from './compile-fixture.ts'

const RE_TEXT = /<text([^>]*)>(.*?)<\/text>/g
const RE_CLICK = /data-(?:from|to)="\d+"/g
const RE_CHANGING_SHAPE = /<g ((?:data-(?:since|until)="\d+" ?)+)><path class="([^"]+)"/g

async function openDrawing(id: string) {
  const { open, outDir } = await compileFixture('0.14.0/project/frogs.outline.md')
  const { frontmatter, content } = open(id)!
  const [, name] = /<Diagram name="([\w-]+)"/.exec(content)!
  return { frontmatter, svg: readText(outDir, 'images', `${name}.svg`) }
}

/** By label: the clicks on which it appears and disappears. */
function listLabels(svg: string): Record<string, string[]> {
  const labels = [...svg.matchAll(RE_TEXT)].map(([, attributes, content]) => [
    content!.replaceAll(/<[^>]+>/g, ''),
    attributes!.match(RE_CLICK) ?? [],
  ])
  return Object.fromEntries(labels)
}

it('keeps the size, labels and clicks of a tall drawing', async () => {
  const { frontmatter, svg } = await openDrawing('tadpoles-become-frogs')

  expect(frontmatter.layout).toBe('picture')
  expect(svg).toMatch(/^<svg class="[^"]*dr-tall[^>]* viewBox="0 0 868 390"/)
  expect(listLabels(svg)).toEqual({
    'Tadpole': [],
    'grows legs': ['data-from="1"', 'data-to="1"'],
    'Frog': ['data-from="2"'],
  })
})

it('changes the classes of a shape on the same clicks', async () => {
  const { svg } = await openDrawing('tadpoles-become-frogs')

  expect([...svg.matchAll(RE_CHANGING_SHAPE)].map(([, clicks, classes]) => [clicks, classes])).toEqual([
    ['data-until="0"', 'dr-box'],
    ['data-since="1" data-until="1"', 'dr-solid dr-orange'],
    ['data-since="2"', 'dr-solid dr-idle'],
  ])
})

it('gives a full drawing the whole slide', async () => {
  const { frontmatter, svg } = await openDrawing('frogs-winter-in-the-mud')

  expect(frontmatter.fullDrawing).toBe(true)
  expect(listLabels(svg)).toEqual({ Winter: [], Mud: ['data-from="1"'] })
})

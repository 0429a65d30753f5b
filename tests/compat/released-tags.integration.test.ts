/** The tags that a custom slide or a saved deck of 8beba6ae or a later release can contain. */
import { existsSync } from 'node:fs'
import { expect, it } from 'vitest'
import { compileScript, parse } from 'vue/compiler-sfc'
import { parse as parseYaml } from 'yaml'
import { findComponentFile } from '../../src/component-files.ts'
import { listSceneNames } from '../../src/kubernetes/scenes/find-scene-files.ts'
import { findSceneRequests } from '../../src/kubernetes/vite/scene-imports.ts'
import { simulateStory } from '../../src/kubernetes/vite/simulate-scene.ts'
import { projectRoot, resolveProjectPath } from '../../src/paths.ts'
import { FIXTURES, readText } from './upgraded-clone.ts'

/** A later release lists only its new props. */
const releasedProps = ['8beba6ae', '9d3ebe8a', '1b90522f'].flatMap(release =>
  Object.entries<string[]>(JSON.parse(readText(FIXTURES, release, 'component-props.json'))),
)

const sceneTags = ['9d3ebe8a', '1b90522f'].flatMap((release): { tag: string; steps: string }[] =>
  parseYaml(readText(FIXTURES, release, 'scene-tags.yaml')),
)

/** Each tag's attributes. Bound ones are JSON. */
function listTags(component: string): Record<string, any>[] {
  const lines = readText(FIXTURES, '8beba6ae/tags.md').split('\n')
  return lines
    .filter(line => line.startsWith(`<${component} `))
    .map(line => [...line.matchAll(/ (\w+)="([^"]*)"| :(\w+)='([^']*)'/g)])
    .map(matches => matches.map(([, name, text, bound, json]) => (name ? [name, text] : [bound, JSON.parse(json!)])))
    .map(entries => Object.fromEntries(entries))
}

it.each(releasedProps)('<%s> still takes %j', (component, props) => {
  const { descriptor } = parse(readText(findComponentFile(component)!))
  const script = descriptor.scriptSetup ? compileScript(descriptor, { id: component }).content : ''
  expect(props.filter(name => !script.includes(` ${name}: { type: `))).toEqual([])
})

it.each(listTags('Diagram'))('finds the diagram $name and its nodes', ({ name, steps = [], highlight = [] }) => {
  const drawing = readText(projectRoot, `talk/diagrams/drawn/${name}.en.svg`)
  expect([...steps.flat(), ...highlight].filter(id => !drawing.includes(`data-node="${id}"`))).toEqual([])
})

it('finds the snippets', () => {
  const files = [
    ...listTags('TerminalSession').map(({ of }) => `${of}.console`),
    ...listTags('MarkedFile').map(({ of }) => of),
  ]
  expect(files.filter(file => !existsSync(resolveProjectPath(`snippets/${file}`)))).toEqual([])
})

it('finds every scene', () => {
  const released = Object.keys(JSON.parse(readText(FIXTURES, 'scene-steps.json'))['8beba6ae'])
  expect(listSceneNames()).toEqual(expect.arrayContaining(released))
})

it('plays a compiled scene block', async () => {
  const { name, input } = listTags('Scene')[0]!
  const { value } = await simulateStory(name, input)
  expect(value[0]!.frames.length).toBeGreaterThan(3)
})

it.each(sceneTags)('plays the released steps of $tag', async ({ tag, steps }) => {
  const { name, input } = findSceneRequests(tag)[0]!
  const { value: chapters } = await simulateStory(name, input && JSON.parse(input))
  expect(chapters.flatMap(({ problem, notice }) => problem ?? notice ?? [])).toEqual([])

  const captions = chapters.flatMap(({ frames }) => frames.map(({ caption }) => caption))
  const played = captions.map(({ key, params }) => [key.split('.').at(-1), params?.node].filter(Boolean).join(':'))
  expect(played.join(' ')).toBe(steps)
})

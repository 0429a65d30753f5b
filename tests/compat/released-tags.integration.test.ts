/** The tags that a custom slide or a saved deck of 8beba6ae or a later release can contain. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { Document, parse as parseYaml } from 'yaml'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../packages/cli/src/build/deck/compile.ts'
import { readProps } from '../../packages/cli/src/build/deck/tags/read-props.ts'
import { findComponentFile } from '../../packages/cli/src/component-files.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { flattenMessages, readMessages } from '../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'
import { listTagProps } from '../../packages/kubernetes/src/scenes/scene-tags.ts'
import { drawScene } from '../../packages/kubernetes/src/view/draw/scene.ts'
import { findSceneRequests } from '../../packages/kubernetes/src/vite/scene-imports.ts'
import { simulateChapter, simulateStory } from '../../packages/kubernetes/src/vite/simulate-scene.ts'
import { FIXTURES, readText } from './upgraded-clone.ts'

/** A later release lists only its new props. */
const releasedProps = ['8beba6ae', '9d3ebe8a', '1b90522f', '1d1ddcb0'].flatMap(release =>
  Object.entries<string[]>(JSON.parse(readText(FIXTURES, release, 'component-props.json'))),
)

const sceneTags = ['9d3ebe8a', '1b90522f', '1d1ddcb0'].flatMap((release): { tag: string; steps: string }[] =>
  parseYaml(readText(FIXTURES, release, 'scene-tags.yaml')),
)

/** The built-in scenes had the same steps up to 1d1ddcb0. */
const sceneSteps: Record<string, string> = JSON.parse(readText(FIXTURES, 'scene-steps.json'))['8beba6ae']

/** The messages that 1d1ddcb0 added or changed, by key. A user may have reworded or translated them. */
const releasedMessages: Record<string, string> = Object.assign(
  {},
  ...['src', 'talk'].map(folder =>
    flattenMessages(parseYaml(readText(FIXTURES, '1d1ddcb0', folder, 'locales/en.yaml'))),
  ),
)

/** Creates a translator for a catalogue that has the released messages. */
function createReleasedTranslator() {
  const catalog = new Document(readMessages('en'))
  for (const [key, message] of Object.entries(releasedMessages)) catalog.setIn(key.split('.'), message)
  return createTranslator('en', catalog.toJS())
}

const translateAsReleased = createReleasedTranslator()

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
  // Other props would be reported as unknown.
  expect(listTagProps(component) ?? readProps(findComponentFile(component)!) ?? []).toEqual(
    expect.arrayContaining(props),
  )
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

// A slide's `captions`, `keyStep` and numbered clicks all count steps.
it.each(Object.entries(sceneSteps))('plays the released steps of the scene %s', async (name, steps) => {
  const { frames } = (await simulateChapter(name)).value.chapter
  expect(frames.map(({ caption }) => caption.key.split('.').at(-1)).join(' ')).toBe(steps)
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

  // Throws if a released message no longer gets one of its parameters.
  expect(() => drawScene(chapters[0]!.frames, translateAsReleased)).not.toThrow()
})

it('accepts the released tags on a custom slide without a warning', async () => {
  const folder = createProject({
    'talk.md': '---\nlang: en\n---\n\n# Talk\n\n## Scenes\n\n<!-- slide: file scenes.slide.md -->\n',
    'scenes.slide.md': sceneTags.map(({ tag }) => tag).join('\n\n---\n\n'),
  })
  const { problems } = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck'), check: true })
  expect(problems.filter(({ severity }) => severity !== 'notice')).toEqual([])
})

it('has every released locale key', () => {
  const current = flattenMessages(readMessages('en'))
  expect(
    Object.keys(releasedMessages).filter(key => !(key in current)),
    'A new key loses the user’s translation. Remove a key from the fixture only if its text is no longer shown',
  ).toEqual([])
})

/** The tags that a custom slide or a saved deck of 8beba6ae or a later release can contain. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { Document, parse as parseYaml } from 'yaml'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { findComponentFile } from '../../packages/cli/src/component-files.ts'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { readProps } from '../../packages/cli/src/deck/tags/read-props.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { flattenMessages, readMessages, readRetiredMessages } from '../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { drawScene } from '../../packages/components/src/draw-scene.ts'
import { loadRenderers } from '../../packages/components/src/load-renderers.ts'
import { listTagProps } from '../../packages/components/src/scene-tags.ts'
import { loadScene, loadSceneSequence } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { findSceneRequests } from '../../packages/kubernetes/src/vite/scene-imports.ts'
import { simulateStory } from '../../packages/kubernetes/src/vite/simulate-scene.ts'
import { playInput } from '../../packages/scenes/src/frames/play-input.ts'
import { prepareAndPlay } from '../../packages/scenes/src/frames/play.ts'
import { omitSinglePart } from '../../packages/scenes/src/frames/scene-sequences.ts'
import { listKeysForCopies } from '../../scripts/list-retired-messages.ts'
import { STREET_STEPS } from '../../talk/components/street/steps.ts'
import { getIllustrationFrames } from '../talk/illustration-frames.ts'
import { FIXTURES, listReleasesSince, readText } from '../talk/create-clone.ts'

/** A later release lists only its new props. */
const releasedProps = listReleasesSince('8beba6ae').flatMap(release =>
  Object.entries<string[]>(JSON.parse(readText(FIXTURES, release, 'component-props.json'))),
)

const sceneTagsByRelease = listReleasesSince('9d3ebe8a').map((release): { tag: string; steps: string }[] =>
  parseYaml(readText(FIXTURES, release, 'scene-tags.yaml')),
)

const illustrations = ['0.10.0', '0.11.0', '0.13.0'].flatMap(
  (release): { component: string; props?: Record<string, string>; clicks: number }[] =>
    parseYaml(readText(FIXTURES, release, 'illustration-clicks.yaml')),
)

/** The built-in scenes had the same steps up to 0.12.0. */
const sceneSteps: Record<string, string> = JSON.parse(readText(FIXTURES, 'scene-steps.json'))['8beba6ae']

/** The messages that each release added or changed, by key. A user may have reworded or translated them. */
const releasedMessages = listReleasesSince('0.9.0').map((release): Record<string, string> => {
  const read = (folder: string) => flattenMessages(parseYaml(readText(FIXTURES, release, folder, 'locales/en.yaml')))
  return { ...read('src'), ...read('talk') }
})

/** Creates a translator for a catalogue that has the released messages. */
function createReleasedTranslator(messages: Record<string, string>) {
  const catalog = new Document(readMessages('en'))
  const retired = readRetiredMessages()
  for (const [key, message] of Object.entries(messages)) if (!retired.has(key)) catalog.setIn(key.split('.'), message)
  return createTranslator('en', catalog.toJS())
}

const releasedTranslators = releasedMessages.map(createReleasedTranslator)

/** Without a user's captions, the talk's watch opens with other topics. */
const replaceWatchOpening = (steps: string) => steps.replace(/^created cached /, 'opened heard ')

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

// A stored deck has a caption for each step.
it.each(illustrations)('$component $props still takes $clicks clicks', ({ component, props = {}, clicks }) => {
  const steps =
    component === 'Street'
      ? STREET_STEPS[props.view as keyof typeof STREET_STEPS]
      : getIllustrationFrames(component, props, 'en')
  expect(steps).toHaveLength(clicks + 1)
})

it('finds the snippets', () => {
  const files = [
    ...listTags('TerminalSession').map(({ of }) => `${of}.console`),
    ...listTags('MarkedFile').map(({ of }) => of),
  ]
  expect(files.filter(file => !existsSync(resolveProjectPath(`snippets/${file}`)))).toEqual([])
})

// A slide's `captions`, `keyStep` and numbered clicks all count steps.
it.each(sampleCases(Object.entries(sceneSteps)))('plays the released steps of the scene %s', async (name, steps) => {
  const frames = await prepareAndPlay(await loadScene(name), undefined)
  expect(frames.map(({ caption }) => caption.key.split('.').at(-1)).join(' ')).toBe(replaceWatchOpening(steps))
})

it('plays a compiled scene block', async () => {
  const { name, input } = listTags('Scene')[0]!
  const { value } = await simulateStory(name, input)
  expect(value[0]!.frames.length).toBeGreaterThan(3)
})

it.each(sceneTagsByRelease.flat())('plays the released steps of $tag', async ({ tag, steps }) => {
  const { name, input } = findSceneRequests(tag)[0]!
  const props = input && JSON.parse(input)
  const scenes = await loadSceneSequence(name, props)
  const chapters = await Promise.all(scenes.map(scene => playInput(scene, omitSinglePart(name, props))))
  expect(chapters.flatMap(({ problem, notice }) => problem ?? notice ?? [])).toEqual([])

  const captions = chapters.flatMap(({ frames }) => frames.map(({ caption }) => caption))
  const played = captions.map(({ key, params }) => [key.split('.').at(-1), params?.node].filter(Boolean).join(':'))
  expect(played.join(' ')).toBe(tag.includes('captions') ? steps : replaceWatchOpening(steps))

  // Throws if a released message no longer gets one of its parameters.
  const { frames } = chapters[0]!
  const renderers = await loadRenderers(frames)
  for (const translate of releasedTranslators) expect(() => drawScene(frames, translate, renderers)).not.toThrow()
})

it('accepts the released tags on a custom slide without a warning', async () => {
  const folder = createProject({
    'talk.md': '---\nlang: en\n---\n\n# Talk\n\n## Scenes\n\n<!-- slide: file scenes.slide.md -->\n',
    'scenes.slide.md': sceneTagsByRelease
      .flatMap(sampleCases)
      .map(({ tag }) => tag)
      .join('\n\n---\n\n'),
  })
  const { problems } = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck'), check: true })
  expect(problems.filter(({ severity }) => severity !== 'notice')).toEqual([])
})

it('has every released locale key, or lists it as retired', () => {
  const current = flattenMessages(readMessages('en'))
  const retired = readRetiredMessages()

  // Only a user's copy of a former illustration still shows these.
  expect([...retired.keys()].filter(key => key in current).sort()).toEqual(listKeysForCopies().sort())
  expect(
    releasedMessages.flatMap(Object.keys).filter(key => !(key in current) && !retired.has(key)),
    'A new key loses the user’s translation. If the text is no longer shown, run "npm run locales"',
  ).toEqual([])
})

/** The tags that a custom slide or a saved deck of 8beba6ae or a later release can contain. */
import { existsSync, globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parse as parseYaml } from 'yaml'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { findComponentFile } from '../../packages/cli/src/component-files.ts'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { readProps } from '../../packages/cli/src/deck/tags/read-props.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { listTagProps } from '../../packages/components/src/scene-tags.ts'
import { REDRAWS_IN_PLACE } from '../../packages/kubernetes/src/migrations/redrawn-pictures.ts'
import { loadScene, loadSceneSequence } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { findSceneRequests } from '../../packages/kubernetes/src/vite/scene-imports.ts'
import { simulateStory } from '../../packages/kubernetes/src/vite/simulate-scene.ts'
import { playInput } from '../../packages/scenes/src/frames/play-input.ts'
import { prepareAndPlay } from '../../packages/scenes/src/frames/play.ts'
import { omitSinglePart } from '../../packages/scenes/src/frames/scene-sequences.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const REMOVED_COMPONENTS = [
  'ClusterStar',
  'CoverArt',
  'ExamOverview',
  'Landscape',
  'SameDoor',
  'ThenAndNow',
  'WorkerNode',
]

const readFixtures = (pattern: string) => globSync(pattern, { cwd: FIXTURES }).map(path => readText(FIXTURES, path))

/** A later release lists only its new props. */
const releasedProps = readFixtures('*/component-props.json')
  .flatMap(text => Object.entries<string[]>(JSON.parse(text)))
  .filter(([component]) => !REMOVED_COMPONENTS.includes(component))

const sceneTagsByRelease = readFixtures('0.*/scene-tags.yaml').map((text): { tag: string; steps: string }[] =>
  parseYaml(text),
)

/** The built-in scenes had the same steps up to 0.12.0. */
const sceneSteps: Record<string, string> = JSON.parse(readText(FIXTURES, 'scene-steps.json'))['8beba6ae']

/**
 * The scenes whose steps were changed on purpose, and their steps now. A user's captions for them need rewriting, so
 * each has an upgrade step in the changelog.
 */
const REDRAWN_STEPS: Record<string, string> = {
  // 0.15.0 shows `notified` within `ready`, and drops `counted`.
  'deployment-life': 'wish replicaset pods bound ready done',
}

/** Without a user's captions, the talk's watch opens with other topics. */
const replaceWatchOpening = (steps: string) => steps.replace(/^created cached /, 'polling opened ')

/** Up to 0.14.0, a pod in short form could end with a second replica. */
function omitExtraReplica(steps: string, pod: unknown): string {
  const isShortForm = typeof pod === 'object' && pod !== null && !Array.isArray(pod) && !('kind' in pod)
  return isShortForm ? steps.replace(/(?<= bound:\S+) \S+$/, '') : steps
}

/** Each tag's attributes. Bound ones are JSON. */
function listTags(component: string): Record<string, any>[] {
  const lines = readText(FIXTURES, '8beba6ae/tags.md').split('\n')
  return lines
    .filter(line => line.startsWith(`<${component} `))
    .map(line => [...line.matchAll(/ (\w+)="([^"]*)"| :(\w+)='([^']*)'/g)])
    .map(matches => matches.map(([, name, text, bound, json]) => (name ? [name, text] : [bound, JSON.parse(json!)])))
    .map(entries => Object.fromEntries(entries))
}

/** Returns the errors and warnings. */
async function checkCustomSlides(slides: string) {
  const folder = createProject({
    'talk.md': '---\nlang: en\n---\n\n# Talk\n\n## Scenes\n\n<!-- slide: file scenes.slide.md -->\n',
    'scenes.slide.md': slides,
  })
  const { problems } = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck'), check: true })

  return problems.filter(({ severity }) => severity !== 'notice')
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
it.each(sampleCases(Object.entries(sceneSteps)))('plays the released steps of the scene %s', async (name, steps) => {
  const frames = await prepareAndPlay(await loadScene(name), undefined)
  const played = frames.map(({ caption }) => caption.key.split('.').at(-1))

  expect(played.join(' ')).toBe(REDRAWN_STEPS[name] ?? replaceWatchOpening(steps))
})

it.each(Object.entries(REDRAWN_STEPS))('announces the changed steps of the scene %s', (name, steps) => {
  const countClicks = (keys: string) => keys.split(' ').length - 1
  const row = `| \`<Scene name="${name}" />\` | ${countClicks(sceneSteps[name]!)} | ${countClicks(steps)} |`

  expect(readText(projectRoot, 'CHANGELOG.md')).toContain(row)
  expect(REDRAWS_IN_PLACE.flat()).toContain(`Scene/${name}`)
})

it('warns about captions that were written for the released steps of deployment-life', async () => {
  const captions = JSON.stringify(sceneSteps['deployment-life']!.split(' '))
  const problems = await checkCustomSlides(`<Scene name="deployment-life" :captions='${captions}' />`)

  expect(problems).toMatchObject([{ code: 'caption-count', severity: 'warning' }])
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
  expect(chapters.flatMap(({ problem }) => problem ?? [])).toEqual([])

  const captions = chapters.flatMap(({ frames }) => frames.map(({ caption }) => caption))
  const played = captions.map(({ key, params }) => [key.split('.').at(-1), params?.node].filter(Boolean).join(':'))
  const expected = omitExtraReplica(steps, props?.pod)
  expect(played.join(' ')).toBe(tag.includes('captions') ? expected : replaceWatchOpening(expected))
})

it('accepts the released tags on a custom slide without a warning', async () => {
  const tags = sceneTagsByRelease.flatMap(sampleCases).map(({ tag }) => tag)

  expect(await checkCustomSlides(tags.join('\n\n---\n\n'))).toEqual([])
})

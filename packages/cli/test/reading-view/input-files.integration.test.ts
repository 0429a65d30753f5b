import { Buffer } from 'node:buffer'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import { projectRoot } from '#base/paths'
import { compileArticle } from '../../src/deck/compile.ts'
import { renderHandout } from '../../src/reading-view/handout.ts'
import { renderReadingPage } from '../../src/reading-view/page.ts'
import { prepareDeckReading } from '../../src/reading-view/prepare-from-deck.ts'
import { createProject, readProject } from '../run-podium.ts'

const createPod = (name: string) => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
    - name: web
      image: nginx
`
const SECRET = `# CANARY
apiVersion: v1
kind: Secret
metadata: { name: db }
stringData: { password: CANARY }
---
`
const RE_CANARY = new RegExp(`CANARY|${Buffer.from('CANARY').toString('base64')}`)

const TAG = '<SchedulerDecision pod="./pod.yaml" />'
const INCLUDE = '<!-- slide: file a.slide.md -->'
const DIRECTIVE = '<!-- slide: scene scheduler-decision, input {pod: ./pod.yaml} -->'

const createArticle = (body: string) =>
  `---\ntitle: Talk\nlang: en\n---\n\n## One\n\nFirst.\n\n## Two\n\n${body}\n\n## Three\n\nLast.\n`
const createWatch = (files: string[], ...writes: string[]) => ({ watchers: [{ name: 'audit' }], files, writes })
const createWatchTag = (input: object) =>
  `<EtcdWatch\n${Object.entries(input)
    .map(([name, value]) => `  :${name}='${JSON.stringify(value)}'\n`)
    .join('')}/>`

function enterProject(files: Record<string, string>): string {
  const folder = createProject({ 'pod.yaml': createPod('zebra'), ...files })
  process.chdir(folder)
  onTestFinished(() => process.chdir(projectRoot))
  return folder
}

async function compileDeck(article = 'talk.md', options: { allowLeaks?: boolean } = {}) {
  const deck = await compileArticle(article, { outDir: 'deck', ...options })
  return { ...deck, files: Object.values(readProject('deck')).join('\n') }
}

async function compileOutputs(article?: string, options?: { allowLeaks?: boolean }) {
  const deck = await compileDeck(article, options)
  const { reading, context } = await prepareDeckReading(deck, { links: {} })
  const pages = [renderReadingPage(reading, context), renderHandout(reading, context, 'a4')]
  const figures = reading.passages.flatMap(({ id, continues }) => (context.pictures.has(id) ? (continues ?? id) : []))
  return { ...deck, pages, figures }
}

it('shows the scene of a text-only section only in the reading view and the handout', async () => {
  enterProject({ 'talk.md': createArticle(`<!-- slide: text -->\n\n${DIRECTIVE}\n\nText.`) })
  const { files, pages, figures } = await compileOutputs()

  expect(files).not.toContain('<Scene')
  expect(figures).toEqual(['two'])
  for (const page of pages) expect(page).toContain('zebra')
})

it('captions a custom slide’s figure in the language of its tag', async () => {
  enterProject({ 'talk.md': createArticle(`Text.\n\n${INCLUDE}`), 'a.slide.md': TAG.replace('/>', 'lang="fr" />') })
  const { pages } = await compileOutputs()

  for (const page of pages) expect(page).toContain('zebra va sur')
})

const WATCH = createWatch(['./pod.yaml'], 'kubectl apply -f pod.yaml')
const createConfig = (slide: object) =>
  `export default ${JSON.stringify({ decks: [{ article: 'talk.md', language: 'en', output: 'a.md', slides: { two: slide } }] })}`

it.each<[string, string, Record<string, string>]>([
  ['a tag', INCLUDE, { 'a.slide.md': TAG }],
  ['<Scene>', INCLUDE, { 'a.slide.md': `<Scene name="etcd-watch" :input='${JSON.stringify(WATCH)}' />` }],
  ['a watch', INCLUDE, { 'a.slide.md': createWatchTag(WATCH) }],
  ['a directive', DIRECTIVE, {}],
  ['the directive of a watch', `<!-- slide: scene etcd-watch, input ${JSON.stringify(WATCH)} -->`, {}],
  ['the config’s props', '', { 'deck.config.ts': createConfig({ component: 'EtcdWatch', props: WATCH }) }],
  [
    'the config’s input',
    '',
    { 'deck.config.ts': createConfig({ scene: 'scheduler-decision', input: { pod: 'pod.yaml' } }) },
  ],
])('reads the file of %s for the slides, the reading view and the handout', async (_, body, files) => {
  const folder = enterProject({ 'talk.md': createArticle(`Text.\n\n${body}`), ...files })

  for (const name of ['zebra', 'okapi']) {
    writeFileSync('pod.yaml', SECRET + createPod(name))
    const { warnings, dependencies, figures, pages, files: slides } = await compileOutputs()

    expect(warnings).toEqual([])
    expect(dependencies).toContain(join(folder, 'pod.yaml'))
    expect(figures).toEqual(['two'])
    for (const output of [slides, ...pages]) {
      expect(output).toContain(name)
      expect(output).not.toMatch(RE_CANARY)
    }
  }
})

it('resolves a path from the slide, and lets commands name a file or its path', async () => {
  const paths = ['./k8s/a.yaml', './k8s/pod.yaml', './old/pod.yaml']
  const writes = ['a.yaml', './k8s/pod.yaml', 'old/'].map(path => `kubectl apply -f ${path}`)
  enterProject({
    'talk.md': createArticle('Text.\n\n<!-- slide: file slides/a.slide.md -->'),
    'slides/a.slide.md': createWatchTag(createWatch(paths, ...writes)),
    'slides/k8s/a.yaml': createPod('aardvark'),
    'slides/k8s/pod.yaml': createPod('okapi'),
    'slides/old/pod.yaml': createPod('quagga'),
  })
  const { warnings, files } = await compileDeck()

  expect(warnings).toEqual([])
  expect(files).toMatch(/aardvark.*okapi.*quagga/s)
})

it('reads the files of an outline and of the article that it cites', async () => {
  const folder = enterProject({
    'talk.md': createArticle(`Text.\n\n${DIRECTIVE}`),
    'own.yaml': createPod('okapi'),
    'slide.yaml': createPod('quagga'),
    'a.slide.md': TAG.replace('pod.yaml', 'slide.yaml'),
    'talk.outline.md': `---\nsource: talk.md\npublishSource: true\n---\n\n## First\n\n<!-- from: one -->\n\n${DIRECTIVE.replace('pod.yaml', 'own.yaml')}\n\n${INCLUDE}\n`,
  })
  const { dependencies, pages } = await compileOutputs('talk.outline.md')

  expect(dependencies).toEqual(
    expect.arrayContaining(['pod', 'own', 'slide'].map(name => join(folder, `${name}.yaml`))),
  )
  expect(pages[0]).toMatch(/okapi.*quagga.*zebra/s)
})

it.each([
  [TAG, `${SECRET}${createPod('a')}      resources: { requests: { cpu: lots } }\n`, 15],
  [createWatchTag(WATCH), `${SECRET}${createPod('a')}      imagee: nginx\n`, 15],
  [createWatchTag(WATCH), SECRET.replace('password: CANARY', 'password: "CANARY'), 5],
])('reports a mistake with its line in the file, and without a Secret’s value (%#)', async (tag, text, line) => {
  enterProject({ 'talk.md': createArticle(`Text.\n\n${INCLUDE}`), 'a.slide.md': tag, 'pod.yaml': text })
  const { warnings, files, figures } = await compileOutputs()

  expect(warnings).toEqual([expect.stringMatching(new RegExp(`^a.slide.md:\\d+: .* ./pod.yaml:${line}: `))])
  expect(warnings[0] + files).not.toMatch(RE_CANARY)
  expect(figures).toEqual([])
})

it('stops at a value that the simulator refuses, and never quotes it', async () => {
  const text = SECRET.replace('stringData: { password: CANARY', 'data: { password: "CANARY !"')
  enterProject({
    'talk.md': createArticle(`Text.\n\n${INCLUDE}`),
    'a.slide.md': createWatchTag(WATCH),
    'pod.yaml': text,
  })
  const message = await compileDeck().catch((error: Error) => error.message)

  expect(message).toMatch(/^a.slide.md:\d+: error: .* .\/pod.yaml:5: /)
  expect(message).not.toMatch(RE_CANARY)
})

it('reports a colon before a path', async () => {
  enterProject({
    'talk.md': createArticle(`Text.\n\n${INCLUDE}`),
    'a.slide.md': '<SchedulerDecision :pod="./pod.yaml" />',
  })
  expect((await compileDeck()).warnings).toEqual([
    expect.stringMatching(/^a.slide.md:1: .*Remove the colon before pod/),
  ])
})

it('waits for a missing file', async () => {
  const folder = enterProject({
    'talk.md': createArticle(`Text.\n\n${INCLUDE}`),
    'a.slide.md': TAG.replace('pod.', 'new.'),
  })
  const { warnings, dependencies } = await compileDeck()

  expect(warnings).toEqual([expect.stringContaining("a.slide.md:1: <SchedulerDecision>: pod: can't read ./new.yaml")])
  expect(dependencies).toContain(join(folder, 'new.yaml'))
})

it.each(
  [INCLUDE, DIRECTIVE].flatMap(scene => [
    `<!-- slide: hide -->\n\nText.\n\n${scene}`,
    `Text.\n\n<!-- slide: hide start -->\n\n${scene}\n\n<!-- slide: hide end -->`,
    `Text.\n\n~~~md\n${scene}\n~~~`,
  ]),
)('publishes nothing of a file in the section %j', async body => {
  enterProject({ 'talk.md': createArticle(body), 'a.slide.md': TAG })
  const { files, pages } = await compileOutputs()

  expect([files, ...pages].join('\n')).not.toContain('zebra')
})

it.each(
  [DIRECTIVE, `<!-- slide: scene etcd-watch, input ${JSON.stringify(WATCH)} -->`].flatMap(scene => [
    `<!-- slide: hide -->\n\n${scene}\n\nText.`,
    `${scene}\n\n<!-- slide: hide -->\n\nText.`,
    `<!-- slide: hide start -->\n\n${scene}\n\nText.\n\n<!-- slide: hide end -->\n\nMore.`,
  ]),
)('publishes nothing of a file on the hidden slide of %j', async body => {
  enterProject({ 'talk.md': createArticle(body) })
  const { files, pages } = await compileOutputs()

  expect([files, ...pages].join('\n')).not.toContain('zebra')
})

it.each([
  `---\nhide: true\n---\n\n${TAG}\n\n---\n\n# Shown`,
  `# Shown\n\n---\ndisabled: true\n---\n\n${TAG}`,
  `# Shown\n\n<!--\n${TAG}\n-->`,
  `<!--\n\n${TAG}\n\n-->\n\n# Shown`,
  `~~~vue\n${TAG}\n~~~`,
  `Write \`${TAG}\`.`,
  TAG.replace(' ', ' v-if="false" '),
  `<div v-if="true" />\n<div v-else>\n\n${TAG}\n\n</div>`,
  `<div v-show="false">\n<v-click>\n${TAG}\n</v-click>\n</div>`,
  `<div class="mt-4 hidden">\n${TAG}\n</div>`,
  `<div style="display: none">\n${TAG}\n</div>`,
  `<div v-pre>\n${TAG}\n</div>`,
  `<RenderWhen context="presenter">\n${TAG}\n</RenderWhen>`,
  TAG.replace(' ', ' :nodes '),
])('has no figure for the slide %j', async slide => {
  enterProject({ 'talk.md': createArticle(`Text.\n\n${INCLUDE}`), 'a.slide.md': slide })
  const { figures, pages } = await compileOutputs()

  expect(figures).toEqual([])
  expect(pages.join('\n')).not.toContain('zebra')
})

it.each([
  `<!-- slide: hide start -->\n\n# One\n\n---\n\n${TAG}\n\n---\n\n<!-- slide: hide end -->\n\n# Three`,
  `<!-- slide: hide -->\n\n${TAG}`,
])('refuses the slide %j, and has no figure for it with --allow-leaks', async slide => {
  enterProject({ 'talk.md': createArticle(`Text.\n\n${INCLUDE}`), 'a.slide.md': slide })
  await expect(compileDeck()).rejects.toThrow(/a\.slide\.md:1: .*hides nothing in a custom slide/)

  const { figures, pages } = await compileOutputs('talk.md', { allowLeaks: true })
  expect(figures).toEqual([])
  expect(pages.join('\n')).not.toContain('zebra')
})

it.each([`<!-- slide: hide -->\n\nText.\n\n${INCLUDE}`, `${INCLUDE}\n\n<!-- slide: hide -->\n\nText.`])(
  'has no figure for the custom slide of the hidden slide %j',
  async body => {
    enterProject({ 'talk.md': createArticle(body), 'a.slide.md': TAG })
    expect((await compileOutputs()).pages.join('\n')).not.toContain('zebra')
  },
)

it('has a figure in an article without text', async () => {
  enterProject({ 'talk.md': `---\ntitle: Talk\nlang: en\n---\n\n${INCLUDE}\n`, 'a.slide.md': TAG })
  for (const page of (await compileOutputs()).pages) expect(page).toContain('zebra')
})

it('has a figure for each scene that a slide shows, with its captions', async () => {
  const literal = `<scheduler-decision :pod="{ name: 'okapi' }" :captions="['Own <b>words']" />`
  enterProject({
    'talk.md': createArticle(`Text.\n\n${INCLUDE}`),
    'a.slide.md': `<div class="grid overflow-hidden">\n<v-click>\n\n${TAG}\n\n</v-click>\n</div>\n\n---\n\n${literal}`,
  })
  const { figures, pages } = await compileOutputs()

  expect(figures).toEqual(['two', 'two'])
  expect(pages[0]).toMatch(/Text\..*zebra.*Own &lt;b&gt;words.*okapi.*Last\./s)
})

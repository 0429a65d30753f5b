// @module-tag slow
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../src/deck/compile.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'podium-tags-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

function writeFile(name: string, text = ''): void {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), text)
}

async function checkSlide(source: string, headmatter: Record<string, string | string[]> = {}): Promise<string[]> {
  writeFile('talk.md', '# Talk\n\n## A\n\nText.\n\n<!-- slide: file a.slide.md -->\n')
  writeFile('a.slide.md', source)

  const options = { outDir: join(folder, 'deck'), check: true, headmatter }
  const { problems } = await compileArticle(join(folder, 'talk.md'), options)
  return problems.map(
    ({ severity, file = '', line, message }) =>
      `${basename(file)}:${line}: ${severity === 'notice' ? 'note: ' : ''}${message}`,
  )
}

it.each(['\n', '\r\n'])('reports the file, the line and the closest name (%j)', async newline => {
  const lines = [
    '\uFEFF---',
    'layout: center',
    '---',
    '',
    '<EtcdWach />',
    '',
    '---',
    '',
    '- Write `<v-clik>`, for $5',
    '  or <v-clik>$6</v-clik>',
    '',
    '<cluster-map',
    '  class="p-4"',
    '  :minni="true"',
    '/>',
    '',
    '| A |',
    '| - |',
    '| <Arow /> |',
  ]
  expect(await checkSlide(lines.join(newline))).toEqual([
    'a.slide.md:5: unknown tag <EtcdWach>. Did you mean <EtcdWatch>?',
    'a.slide.md:10: unknown tag <v-clik>. Did you mean <VClick>?',
    'a.slide.md:14: <cluster-map> has no prop "minni". Did you mean "mini"?',
    'a.slide.md:19: unknown tag <Arow>. Did you mean <Arrow>?',
  ])
})

it('names slidevRoot for a component beside the slide', async () => {
  writeFile('components/ui/my-badge.vue')
  expect(await checkSlide('<MyBadge />')).toEqual([expect.stringContaining('my-badge.vue, add "slidevRoot: true"')])
  expect(await checkSlide('---\nslidevRoot: true\n---\n\n<MyBadge any="prop" />')).toEqual([])
})

it.each(['<note>Text</note>', '<script setup>\nimport "./elements.js"\n</script>\n\n---\n\n<my-gauge />'])(
  'has only a notice for %j, which works as an element',
  async source => {
    expect(await checkSlide(source)).toEqual([expect.stringContaining('note: unknown tag')])
  },
)

it.each(['<my-gauge />', '<Warning title="A">Text</Warning>', '<late>Text</late>'])('warns about %j', async source => {
  expect(await checkSlide(source)).toEqual([expect.stringContaining(':1: unknown tag')])
})

it('knows the components of themes and addons', async () => {
  writeFile('node_modules/slidev-theme-own/components/Themed.vue')
  writeFile('addon/components/Added.vue')
  expect(await checkSlide('<Themed /> <Added />', { theme: 'own', addons: ['./addon'] })).toEqual([])
})

it.each([
  '<center><BR><svg><linearGradient /><foreignObject /></svg><math><mi>x</mi></math></center>',
  '<Transition><keep-alive><component is="p" /></keep-alive></Transition><template #a><slot /></template>',
  '<v-clicks depth="2"><Toc /><router-link to="1" /></v-clicks>',
  '<carbon-add /> <carbon:add /> <PhCube /> <mdi-account />',
  '<script setup lang="ts">\nimport MyChart from "x"\nimport * as Ui from "y"\n\nconst a = ref<Foo>()\n</script>\n\n<my-chart /><div><Ui.Box /></div>',
  '`<Foo>` \\<Foo> &lt;Foo>\n\n> ~~~\n> <Foo>\n> ~~~\n\n````md\n```\n<Foo>\n```\n````\n\n    <Foo>',
  'A <!-- <Foo> -->\n\n<!--\nNote\n\n<Foo>\n-->',
  'A <!--\nNote\n\n<Foo>\n-->',
  '$a<x>c$\n\n$$\n<x>\n\n<y>\n$$',
  '<https://example.org> <me@example.org> [a](<my file>) a < b',
  '{{ "<Foo>" }}\n\n<div v-pre>\n\n<Foo />\n\n</div>',
  '---\ntitle: <Foo>\n---\n\nA\n\n---\nhide: true\n---\n\n<Foo />',
  '<EtcdKeys class="a" :style="b" id="c" :key="d" ref="e" data-f aria-label="g" v-click v-bind="h" :[i]="j" @click="k" />',
  '<EtcdKeys mt-4 abs-br flex text="sm red" scale="90" dark:opacity-50 />',
])('accepts %j', async source => {
  expect(await checkSlide(source)).toEqual([])
})

it.each([
  ['<SchedulerDecision :pod="{ cpus: 1 }" />', 'pod.cpus'],
  ['<Scene name="node-lots" />', 'Did you mean "node-lost"?'],
  ['<Diagram name="missing" />', 'unknown diagram "missing"'],
  ['<PracticeTask id="missing" />', 'unknown exercise "missing"'],
])('reports the error that %s would show', async (source, message) => {
  expect(await checkSlide(source)).toEqual([expect.stringContaining(message)])
})

it.each(['EtcdWatch', 'SchedulerDecision', 'Scene', 'Diagram', 'EtcdKeys'])('knows the props of <%s>', async name => {
  expect(await checkSlide(`<${name} att="2" />`)).toContainEqual(expect.stringContaining('Did you mean "at"?'))
})

it('accepts the released tags', async () => {
  const lines = readFileSync(resolveProjectPath('tests/fixtures/released/8beba6ae/tags.md'), 'utf8').split('\n')
  // Scenes take seconds to simulate, and tests/migrations plays them.
  expect(await checkSlide(lines.filter(line => !line.startsWith('<Scene ')).join('\n'))).toEqual([])
})

it.each([
  ['<MarkedFile of="web" drawn />', /^a\.slide\.md:1: <MarkedFile>: .* no file snippets\/web\. .* web\.yaml/],
  ['<marked-file of="mine.yaml" />', /no file snippets\/mine\.yaml/],
  ['<MarkedFile />', /no file is named/],
  [`<MarkedFile of="web.yaml" :marks="[{ line: 'replicas', says: { en: 'How many' } }]" />`, /has no label/],
  ['<MarkedFile of="svc.yaml" drawn />', /snippets\/svc\.yaml isn't a Deployment/],
  ['<TerminalSession of="drain" />', /no file snippets\/drain\.console\. .* drain-node,/],
])('names the file that %s cannot show', async (tag, message) => {
  expect(await checkSlide(tag)).toEqual([expect.stringMatching(message)])
})

it('accepts the files that exist, and names that only the browser knows', async () => {
  const tags = [
    '<MarkedFile of="web.yaml" drawn />',
    '<MarkedFile of="svc.yaml" :drawn="false" />',
    '<MarkedFile :of="name" />',
    '<TerminalSession v-bind="props" />',
    '<TerminalSession of="drain-node" />',
  ]
  expect(await checkSlide(tags.join('\n'))).toEqual([])
})

it('counts a watch that needs something unmodelled as a wrong result', async () => {
  writeFile('talk.md', '# Talk\n\n## A\n\nText.\n\n<!-- slide: file a.slide.md -->\n')
  writeFile(
    'a.slide.md',
    `<EtcdWatch :watchers="[{ name: 'A', key: 'a' }]" :writes="['etcdctl --user b:ZQ put a 1']" />`,
  )

  const { problems } = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck'), check: true })
  expect(problems).toMatchObject([{ code: 'scene-not-modelled', message: expect.not.stringContaining('ZQ') }])
})

import { expect, it } from 'vitest'
import { chooseRenderer } from '../../src/mermaid/choose-renderer.ts'

it.each([
  ['flowchart LR\n  a --> b[fa:fa-user Teacher]', 'fa:fa-user'],
  ['flowchart LR\n  a@{ icon: "fa:user", form: "square" }', 'fa:user'],
  ['mindmap\n  ::icon(fa fa-book)', 'fa fa-book'],
  ['architecture-beta\n  service db(logos:aws-aurora)[Database]', 'logos:aws-aurora'],
  ['flowchart LR\n  a@{ img: "frog.png" }', 'images'],
  ['block-beta\n  a root["Services"]:2', 'root'],
])('warns about what is left out of %j', (source, name) => {
  expect(chooseRenderer(source).warnings).toEqual([{ line: 1, message: expect.stringContaining(name) }])
})

it.each([
  'architecture-beta\n  service db(database)[Database]',
  'block-beta\n  a["The root user"] rooted',
  'flowchart LR\n  root --> leaf',
  'flowchart TB\n  root --> block\n  block --> leaf',
  'sequenceDiagram\n  title T\n  graph->>b: fa:fa-user',
  'sequenceDiagram\n  a->>b: fa:fa-user',
  'flowchart LR\n  %% fa:fa-user\n  a --> b\n  style a fill:red',
])('has no warning for %j', source => {
  expect(chooseRenderer(source).warnings).toEqual([])
})

it('names each icon pack to install, and an icon that an installed pack lacks', () => {
  const icons = ['logos:aws', 'logos:redis', 'mdi:cat', 'mdi:dgo', 'noto:frog']
  const source = `architecture-beta\n${icons.map((icon, i) => `service s${i}(${icon})[S]`).join('\n')}`
  const installed = {
    versions: { '@iconify-json/mdi': '1.2.3' },
    icons: { 'mdi:cat': { viewBox: '0 0 1 1', body: '' } },
  }

  expect(chooseRenderer(source, installed).warnings).toEqual([
    { line: 1, message: expect.stringContaining('"npm install @iconify-json/logos"') },
    { line: 4, message: expect.stringMatching(/"mdi:dgo".*@iconify-json\/mdi 1.2.3 has no such icon/) },
    { line: 5, message: expect.stringContaining('"npm install @iconify-json/noto"') },
  ])
})

it('warns about a Gantt section that resumes after another one', () => {
  const createGantt = (names: string[]) =>
    `gantt\n${names.map(name => `section ${name}\nTask :2020-03-01, 7d`).join('\n')}`

  expect(chooseRenderer(createGantt(['Plan', 'Build', 'Plan'])).warnings).toEqual([
    { line: 5, message: expect.stringContaining('"Plan" appears twice') },
  ])
  expect(chooseRenderer(createGantt(['Plan', 'Plan', 'Build'])).warnings).toEqual([])
})

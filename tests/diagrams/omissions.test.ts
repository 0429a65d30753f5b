import { expect, it } from 'vitest'
import { chooseRenderer } from '../../src/diagrams/choose-renderer.ts'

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

it('warns about a Gantt section that resumes after another one', () => {
  const createGantt = (names: string[]) =>
    `gantt\n${names.map(name => `section ${name}\nTask :2020-03-01, 7d`).join('\n')}`

  expect(chooseRenderer(createGantt(['Plan', 'Build', 'Plan'])).warnings).toEqual([
    { line: 5, message: expect.stringContaining('"Plan" appears twice') },
  ])
  expect(chooseRenderer(createGantt(['Plan', 'Plan', 'Build'])).warnings).toEqual([])
})

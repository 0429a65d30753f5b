/** The names in the manual of the latest release keep working. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { checkSlideOptions, compile } from '#compiler'
import { loadCommand } from '../../packages/cli/src/command-list.ts'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { createProject, readProject, runPodium } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

/** The options of each command. */
const options = Object.entries<string>(JSON.parse(readText(FIXTURES, '0.15.0/commands.json')))

it('leaves other code that is labelled exercise as code, without a warning', () => {
  const { text, warnings } = compile('# A\n\n## B\n\n```exercise\nSolve x + 1 = 2.\n```\n', { file: 'a.md' })
  expect(text).toContain('Solve x + 1 = 2.')
  expect(warnings).toEqual([])
})

it.each(options)('podium %s still takes %s', async (name, list) => {
  const command = await loadCommand(name)
  for (const option of list.split(' ').filter(Boolean)) {
    // The first unknown option is reported, before the command runs.
    await expect(command.execute([option, '1', '--last']), option).rejects.toThrow('unknown option "--last"')
  }
})

it('prints the released fields and codes with check --json', () => {
  const { status, stdout } = runPodium('check lessons --json --strict', join(FIXTURES, '0.9.0/project'))
  const { ok, problems, notices, decks } = JSON.parse(stdout)
  const outline = join('lessons', '01-soil', 'index.outline.md')
  const message = expect.any(String)

  expect({ status, ok, problems }).toEqual({ status: 0, ok: true, problems: [] })
  expect(notices).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ code: 'author-addition', file: outline, line: 13, message }),
      expect.objectContaining({ code: 'lesson-skipped', file: join('lessons', '04-exam', 'README.md'), message }),
    ]),
  )
  expect(decks[0]).toMatchObject({
    article: outline,
    source: join('lessons', '01-soil', 'index.md'),
    title: 'Soil',
    language: 'en',
    slides: 5,
    minutes: 1.5,
  })
  expect(decks[0].slideList[2]).toMatchObject({
    title: 'Sand drains faster',
    line: 11,
    layout: expect.any(String),
    words: 8,
    cites: [{ first: 11, last: 11 }],
  })
})

it('prints the released fields with check --json --omitted', () => {
  const { stdout } = runPodium('check ending.outline.md --json --omitted', join(FIXTURES, '0.10.0/project'))
  expect(JSON.parse(stdout).decks[0].omitted).toMatchObject([
    {
      file: 'pond.md',
      line: 19,
      section: 'Winter',
      excerpt: 'Frogs spend the winter in the mud.',
      words: 7,
      isPartial: false,
    },
  ])
})

it.each(['story', 'tasks'])('has no command %s', name => {
  const { status, stderr } = runPodium(name, createProject())
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining(`unknown command "${name}"`) })
})

it('takes keyStep in a config', () => {
  const deckConfig = { article: 'a.md', language: 'en', output: 'b.md', slides: { b: { keyStep: 2 } } }
  expect(checkSlideOptions(deckConfig).problems).toEqual([])
})

it('colours a diagram’s contrast class', async () => {
  const diagram = '```mermaid\nflowchart LR\n  tray --> bed:::contrast\n```'
  const folder = createProject({ 'a.md': `---\nlang: en\n---\n\n# A\n\n## B\n\n${diagram}\n` })
  const outDir = join(folder, 'deck')
  const { warnings } = await compileArticle(join(folder, 'a.md'), { outDir })
  expect(warnings).toEqual([])

  const [, svg] = Object.entries(readProject(outDir)).find(([path]) => path.endsWith('.svg'))!
  expect(svg).toMatch(/class="[^"]*contrast/)
})

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { checkSlideOptions, collectAssetRequests, compile } from '#compiler'
import { loadCommand } from '../../packages/cli/src/command-list.ts'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'
import { createProject, readProject, runPodium } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES, listReleasesSince, readText } from '../talk/create-clone.ts'

const EXERCISE = 'goal: Scale the shop.\nsolved:\n- 3 pods -l app=shop ready'

const RELEASES = ['0.9.0', '0.10.0', '0.11.0']

/** The options of each command. A later release lists only its new ones. */
const releasedOptions = listReleasesSince('0.9.0').flatMap(release =>
  Object.entries<string>(JSON.parse(readText(FIXTURES, release, 'commands.json'))),
)

const getRequests = (body: string) => collectAssetRequests(`# A\n\n## B\n\n${body}\n`, 'a.md').requests

it.each([
  ['<!-- slide: task typo -->', '<!-- slide: exercise typo -->'],
  ['<!-- slide: story a.story without Node -->', '<!-- slide: recording a.story without Node -->'],
  [`\`\`\`task\n${EXERCISE}\n\`\`\``, `\`\`\`exercise\n${EXERCISE}\n\`\`\``],
])('reads %j like its current name', (released, current) => {
  expect(getRequests(current)).toHaveLength(1)
  expect(getRequests(released)).toEqual(getRequests(current))
})

it('leaves other code that is labelled exercise as code, without a warning', () => {
  const { text, warnings } = compile('# A\n\n## B\n\n```exercise\nSolve x + 1 = 2.\n```\n', { file: 'a.md' })
  expect(text).toContain('Solve x + 1 = 2.')
  expect(warnings).toEqual([])
})

it.each(releasedOptions)('podium %s still takes %s', async (name, options) => {
  const command = await loadCommand(name)
  for (const option of options.split(' ').filter(Boolean)) {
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

it('runs commands and options under their released names', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'released-names-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [article, page] = [join(folder, 'a.md'), join(folder, 'a.html')]
  writeFileSync(article, '# A\n\n## One night\n\n<!-- slide: story night.story -->\n')
  const recording = resolveProjectPath('talk/article/night.story')
  await (await loadCommand('story')).execute([recording, '--page', page, '--told-in', article])
  expect(readFileSync(page, 'utf8')).toContain('One night')
  await expect((await loadCommand('watch')).execute(['--keep', article])).rejects.toThrow('already exists')
  expect(await loadCommand('tasks')).toBe(await loadCommand('exercises'))
})

it('takes keyStep in a config', () => {
  const deckConfig = { article: 'a.md', language: 'en', output: 'b.md', slides: { b: { keyStep: 2 } } }
  expect(checkSlideOptions(deckConfig).problems).toEqual([])
})

/** Compiles an article, which must have no warning. */
async function compileWithoutWarning(article: string) {
  const folder = createProject({ 'a.md': article })
  const outDir = join(folder, 'deck')
  const { entry, problems } = await compileArticle(join(folder, 'a.md'), { outDir })
  expect(problems.filter(({ severity }) => severity !== 'notice')).toEqual([])

  const ids: string[] = (await readSlides(entry)).map(({ frontmatter }) => frontmatter.routeAlias)
  return { ids, files: readProject(outDir) }
}

it('colours a diagram’s contrast class', async () => {
  const diagram = '```mermaid\nflowchart LR\n  tray --> bed:::contrast\n```'
  const { files } = await compileWithoutWarning(`---\nlang: en\n---\n\n# A\n\n## B\n\n${diagram}\n`)
  const [, svg] = Object.entries(files).find(([path]) => path.endsWith('.svg'))!
  expect(svg).toMatch(/class="[^"]*contrast/)
})

it('finds every section of the talk that an adaptation can name', async () => {
  const hidden = RELEASES.flatMap(
    release => parseSync(readText(FIXTURES, release, 'every-section.md'), 'a.md').slides[0]!.frontmatter.hide,
  )
  const { ids } = await compileWithoutWarning(`---\nextends: kubernetes\nhide: [${hidden.join(', ')}]\n---\n`)
  expect(ids).not.toContain('etcd-watch')
})

it('hides the same slides with the chapter control-plane-failure', async () => {
  const { ids } = await compileWithoutWarning('---\nextends: kubernetes\nhide: [control-plane-failure]\n---\n')
  expect(['map-solutions', 'own-nodes', 'who-runs-what'].filter(id => ids.includes(id))).toEqual(['who-runs-what'])
})

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { collectAssetRequests, compile } from '#compiler'
import { loadCommand } from '../../src/cli/command-list.ts'
import { resolveProjectPath } from '../../src/paths.ts'

const EXERCISE = 'goal: Scale the shop.\nsolved:\n- 3 pods -l app=shop ready'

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

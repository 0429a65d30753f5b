import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { readCodeBlocks } from '../repo/read-docs.ts'

const GUIDE = 'docs/guide/adapting-the-talk.md'

function createGuideProject(): string {
  const [hide] = readCodeBlocks(GUIDE, 'yaml')
  const source = readCodeBlocks(GUIDE, 'markdown').join('\n\n').replace('\n---', `\n${hide}\n---`)
  const folder = createProject({ 'ours.md': `${source}\n` })

  copyFileSync(resolveProjectPath('tests/fixtures/articles/red.png'), join(folder, 'logo.png'))
  return folder
}

async function compileGuide(minutes?: number) {
  const folder = createGuideProject()
  const deck = await compileArticle(join(folder, 'ours.md'), { outDir: join(folder, 'out'), check: true, minutes })
  return { ...deck, ids: deck.slideList!.map(({ id }) => id) }
}

it('makes every edit of the guide in one file', async () => {
  const { ids, text, problems } = await compileGuide()

  expect(problems).toEqual([])
  expect(ids.join(' ')).toMatch(/two-layers our-pipeline .*deployment-life rolling-update .*map-etcd etcd-watch/)
  expect(ids.filter(id => ['who-runs-what', 'exams'].includes(id))).toEqual([])
  for (const words of ['Ada Lovelace', 'logo', 'from week 2', 'Every object has its own key.'])
    expect(text).toContain(words)
}, 120_000)

it('fits them in 20 minutes, with the added slide', async () => {
  const { ids, minutes, warnings } = await compileGuide(20)

  expect(warnings).toEqual([])
  expect(ids).toContain('our-pipeline')
  expect(minutes).toBeGreaterThan(18)
  expect(minutes).toBeLessThanOrEqual(20)
}, 120_000)

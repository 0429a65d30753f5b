/** Times `npm run export` and `npm run build`, in a copy of the clone whose article it can edit. */
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { withTemporaryFolder } from '../packages/cli/src/safe-write/temporary-folder.ts'
import { linkDependencies } from '../packages/cli/test/link-dependencies.ts'
import { measureRun } from './compare-commands.ts'
import { reportRatio } from './report.ts'

const MAX_EXPORT_RATIO = 0.8
const MAX_UNCHANGED_RATIO = 0.2
const MAX_EDITED_RATIO = 0.7

const FRENCH_ARTICLE = 'talk/article/introducing-kubernetes-architecture.fr.md'

function copyClone(clone: string): void {
  const files = execFileSync('git', ['ls-files', '-z'], { cwd: projectRoot, encoding: 'utf8' }).split('\0')
  for (const file of files.filter(Boolean)) cpSync(resolveProjectPath(file), join(clone, file))
  linkDependencies(clone)
}

function editTitle(article: string): void {
  writeFileSync(article, readFileSync(article, 'utf8').replace(/^title = "/m, '$&La '))
}

async function compareRuns(folder: string): Promise<void> {
  const clone = join(folder, 'clone')
  copyClone(clone)
  const run = (args: string[], reusesOutputs = false) =>
    measureRun({ args: ['bin/podium.js', ...args, '--output'], cwd: clone, out: join(folder, 'out'), reusesOutputs })

  // The first run simulates the scenes, and builds the renderer and the playground.
  await run(['build'])

  const atOnce = await run(['export'])
  const inTurn = (await run(['export', '--lang', 'en'])) + (await run(['export', '--lang', 'fr']))
  reportRatio('Export both languages, relative to one after the other', [atOnce, inTurn], MAX_EXPORT_RATIO)

  const full = await run(['build'])
  const unchanged = await run(['build'], true)
  editTitle(join(clone, FRENCH_ARTICLE))
  const edited = await run(['build'], true)
  reportRatio('Build with nothing changed, relative to building both languages', [unchanged, full], MAX_UNCHANGED_RATIO)
  reportRatio('Build after editing one language, relative to building both', [edited, full], MAX_EDITED_RATIO)
}

await withTemporaryFolder(tmpdir(), compareRuns)

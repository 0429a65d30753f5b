import { spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { onTestFinished } from 'vitest'
import { cacheFolder, projectRoot, resolveProjectPath } from '#base/paths'
import { linkDependencies } from '../../packages/cli/test/link-dependencies.ts'

export const FIXTURES = resolveProjectPath('tests/fixtures/released')

export const readText = (...path: string[]) => fs.readFileSync(join(...path), 'utf8')

const createTempPath = () => join(fs.realpathSync(tmpdir()), `podium-clone-${randomUUID().slice(0, 8)}`)

function createTestFolder(folder: string): string {
  fs.mkdirSync(folder, { mode: 0o700 })
  onTestFinished(() => fs.rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** A worker reuses one path, because Node's compile cache is keyed by it. A test can therefore have only one clone. */
const CLONE_PATH = createTempPath()

/** Leaves out the tests, which are half of the packages' size. */
function listPackageSources(): string[] {
  const list = (folder: string) => fs.readdirSync(resolveProjectPath(folder)).map(name => `${folder}/${name}`)
  return list('packages')
    .filter(folder => fs.existsSync(resolveProjectPath(`${folder}/package.json`)))
    .flatMap(list)
    .filter(path => !path.endsWith('/test'))
}

/** Copies the current Podium to a folder, which is removed after the test. */
export function createClone(): string {
  const clone = createTestFolder(CLONE_PATH)
  const { files } = JSON.parse(readText(resolveProjectPath('package.json'))) as { files: string[] }
  const sources = files.map(pattern => pattern.split('/')[0]!).filter(path => path !== 'dist' && path !== 'packages')
  // With the same lockfile, the clone finds the repository's cached cues instead of simulating every scene.
  for (const path of new Set([...sources, ...listPackageSources(), 'package.json', 'package-lock.json', 'scripts']))
    fs.cpSync(resolveProjectPath(path), join(clone, path), { recursive: true })
  linkDependencies(clone)
  return clone
}

/** Keeps only the watch and the scheduler in a clone's English talk. Simulating the rest takes most of a command's time. */
export function removeScenes(clone: string): void {
  const removal = 'for (const id in slides) if (slides[id].scene) delete slides[id]'
  const config = join(clone, 'deck.config.ts')
  fs.writeFileSync(config, readText(config).replace('export default', `${removal}\n$&`))

  const article = join(clone, 'talk/article/introducing-kubernetes-architecture.en.md')
  fs.writeFileSync(article, readText(article).replaceAll('```scene', '```text'))
}

/** Clones share a cache, whose entries depend on their sources, so that each doesn't simulate the same scenes again. */
const CLONE_CACHE = join(cacheFolder, 'clones')

export function runNode(clone: string, ...args: string[]) {
  const env = clone === projectRoot ? process.env : { ...process.env, PODIUM_CACHE: CLONE_CACHE }
  return spawnSync(process.execPath, args, { cwd: clone, env, encoding: 'utf8' })
}

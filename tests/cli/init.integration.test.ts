import { Buffer } from 'node:buffer'
import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { resolveProjectPath } from '#base/paths'
import { findRemoteSpecifier } from '../../packages/cli/src/init/podium-dependency.ts'
import { createProject, readProject, runPodium, SOURCE_CLI } from '../../packages/cli/test/run-podium.ts'
import { checkLockfile } from '../package/check-lockfile.ts'

/** A clone packs itself into the project. `tests/package/` runs `init` from the package. */
const runInit = (options: string, cwd: string) => runPodium(`init ${options}`, cwd, SOURCE_CLI)

const createManifest = (specifier: string) => JSON.stringify({ dependencies: { 'podium-slides': specifier } })

/** Returns the arguments that a project's workflow passes to Podium. */
function getWorkflowCommand(folder: string): string {
  const { steps } = parse(readProject(folder)['.github/workflows/pages.yml']!).jobs.build
  const { run } = steps.find((step: { run?: string }) => step.run?.includes('podium build'))
  return spawnSync('sh', ['-c', run.replace('npx podium', 'echo')], { cwd: folder, encoding: 'utf8' }).stdout.trim()
}

it.runIf(process.platform !== 'win32')('shows its progress while npm packs the clone', { tags: 'full' }, () => {
  const folder = createProject({ 'bin/npm': '#!/bin/sh\nsleep 4\nexit 1\n' })
  chmodSync(join(folder, 'bin/npm'), 0o755)
  const env = { ...process.env, PATH: `${join(folder, 'bin')}${delimiter}${process.env.PATH}` }

  const { stderr } = spawnSync(process.execPath, [SOURCE_CLI, 'init', 'new'], { cwd: folder, env, encoding: 'utf8' })

  expect(stderr).toMatch(/^Packing Podium for the project\.\.\./)
})

it(
  'creates a project that contains and locks its dependency, and whose article has no problems',
  { tags: 'full', timeout: 180_000 },
  () => {
    const parent = createProject()
    const next = expect.stringContaining('npx podium outline talk.md --minutes 10 --with')
    expect(runInit('Café_Talk', parent)).toMatchObject({ status: 0, stdout: next, stderr: '' })
    const folder = join(parent, 'Café_Talk')
    const files = readProject(folder)
    const { name, scripts, devDependencies } = JSON.parse(files['package.json']!)
    expect(name).toBe('cafe-talk')
    expect(Object.keys(files)).toEqual(expect.arrayContaining(['.gitignore', '.github/workflows/pages.yml']))
    const tarball = gunzipSync(readFileSync(join(folder, devDependencies['podium-slides'].replace('file:', ''))))
    for (const file of ['packages/cli/src/init/template/gitignore', 'dist/node/packages.cli.src.podium.js'])
      expect(tarball.includes(Buffer.from(`package/${file}`)), file).toBe(true)
    // npm would warn about it.
    expect(tarball.includes('"prepare": "node')).toBe(false)
    checkLockfile(folder)
    expect(runPodium(`${scripts.check.replace('podium', '')} --strict`, folder)).toMatchObject({
      status: 0,
      stderr: '',
    })
  },
)

it('adds an adaptation of the talk that has no problems, and publishes it', { tags: 'full', timeout: 180_000 }, () => {
  const folder = createProject({ 'package.json': createManifest('github:acme/podium') })
  const next = expect.stringContaining('npx podium present lessons/01-kubernetes.md')
  expect(runInit('--talk', folder)).toMatchObject({ status: 0, stdout: next })
  expect(readProject(folder)).not.toHaveProperty(['talk.md'])
  expect(getWorkflowCommand(folder)).toContain('build lessons --output dist')
  const { steps } = parse(readProject(folder)['.github/workflows/pages.yml']!).jobs.build
  expect(JSON.stringify(steps)).toMatch(/fonts-noto-cjk.*podium build/)
  expect(runPodium('check lessons --strict', folder)).toMatchObject({ status: 0, stderr: '' })
})

it('writes a workflow that stops at a marker that hides nothing', () => {
  const folder = createProject({
    'talk.md': '---\nlang: en\n---\n\n# Quiz\n\n## One\n\n<!-- slide: hide-start -->\n\nThe answer.\n',
    'package.json': createManifest('github:acme/podium'),
  })
  runInit('', folder)
  const result = runPodium(getWorkflowCommand(folder), folder)
  expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining('talk.md:9') })
  expect(existsSync(join(folder, 'dist'))).toBe(false)
})

it('says what to change in a project of another package manager', () => {
  const folder = createProject({ 'pnpm-lock.yaml': 'mine', 'package.json': createManifest('github:acme/podium') })
  const { stdout } = runInit('', folder)
  expect(stdout).toMatch(/This folder uses pnpm.*"npm ci"[\s\S]*pnpm install/)
  expect(existsSync(join(folder, 'package-lock.json'))).toBe(false)
})

it('adds no list of lessons to an existing course', () => {
  const folder = createProject({ 'lessons/02-mine.md': 'Mine', 'package.json': createManifest('github:acme/podium') })
  expect(runInit('--talk', folder)).toMatchObject({ status: 0 })
  expect(readProject(folder)).not.toHaveProperty(['lessons/index.md'])
})

it('never changes an existing file', () => {
  const existing = { 'talk.md': 'Mine', 'package.json': createManifest('github:acme/podium'), '.gitignore': 'mine' }
  const folder = createProject(existing)
  expect(runInit('', folder)).toMatchObject({ status: 0, stdout: expect.stringContaining('Skipped talk.md') })
  expect(readProject(folder)).toEqual({
    ...existing,
    'AGENTS.md': expect.any(String),
    '.github/workflows/pages.yml': expect.any(String),
  })
  expect(runInit('talk.md', folder)).toMatchObject({ status: 1, stderr: expect.stringContaining('is a file') })
})

it('prints the line to add to an existing AGENTS.md, until it is there', () => {
  const files = { 'AGENTS.md': '# Mine\n', 'package.json': createManifest('github:acme/podium') }
  const folder = createProject(files)
  const line = /AGENTS\.md:\n {2}(.*SKILL\.md.*)/.exec(runInit('', folder).stdout)?.[1]
  expect(line).toContain('node_modules/podium-slides/skills/podium/SKILL.md')
  expect(readProject(folder)['AGENTS.md']).toBe('# Mine\n')
  expect(runInit('', createProject({ ...files, 'AGENTS.md': `# Mine\n${line}\n` })).stdout).not.toContain('SKILL.md')
})

it.each([
  ['git+https://example.org/podium.git#v1', true],
  ['git+ssh://git@example.org/podium.git', true],
  ['https://example.org/podium.tgz', true],
  ['git+https://token@example.org/podium.git', false],
  ['https://example.org/podium.tgz?token=1', false],
  ['file:../podium.tgz', false],
])('reuses the installation source %s: %s', async (specifier, isReused) => {
  const folder = createProject({ 'package.json': createManifest(specifier) })
  const root = join(folder, 'node_modules/.pnpm/podium-slides/node_modules/podium-slides')
  expect(await findRemoteSpecifier(root)).toBe(isReused ? specifier : undefined)
})

const hasActionlint = spawnSync('actionlint', ['-version']).status === 0

it.skipIf(!hasActionlint)('has GitHub workflows that pass actionlint (needs actionlint)', { tags: 'full' }, () => {
  const workflows = [
    'packages/cli/src/init/template/pages.yml',
    '.github/workflows/pages.yml',
    '.github/workflows/ci.yml',
    '.github/workflows/full.yml',
  ].map(resolveProjectPath)
  expect(spawnSync('actionlint', workflows, { encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' })
})

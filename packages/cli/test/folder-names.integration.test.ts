/** `npm run test:package` presents, builds and exports in a folder with the characters that do work. */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, readdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { assertBuildableFolder, assertServableFolder } from '../src/supported-folders.ts'
import { buildForProduction } from '../src/vite/production-build.ts'
import { createProject, PODIUM_CLI, runPodium } from './run-podium.ts'

const ARTICLE = '---\nlang: en\n---\n\n# Ponds\n\n## Frogs\n\nFrogs lay eggs.\n'
const isPosix = process.platform !== 'win32'

it.each(["Sam's cours d'été (1) [a] & b", '100% {a,b} $5'])('accepts a folder named %s', name => {
  expect(() => assertBuildableFolder(join('talks', name))).not.toThrow()
  expect(() => assertServableFolder(join('talks', name))).not.toThrow()
})

it.each(['#', '?', '"', '$$'])('names a %s in the path of the installation', characters => {
  const folder = join('talks', `a${characters}b`, 'podium')

  expect(() => assertBuildableFolder(folder)).toThrow(`path with ${characters} in it. Rename "a${characters}b"`)
})

it.runIf(isPosix)('refuses a * in the path of the installation before it loads anything', () => {
  const folder = join(createProject(), 'a*b')
  for (const name of ['bin', 'package.json']) cpSync(resolveProjectPath(name), join(folder, name), { recursive: true })

  const { status, stderr } = runPodium('--version', folder, join(folder, 'bin/podium.js'))

  expect(status).toBe(1)
  expect(stderr).toBe(`error: ${folder}: Node can't load packages from a path with * in it. Rename that folder\n`)
})

it.runIf(isPosix)('doesn’t start a server that can’t serve its temporary folder', () => {
  const folder = createProject({ 'talk.md': ARTICLE, 'C#/keep': '' })
  const env = { ...process.env, TMPDIR: join(folder, 'C#') }

  const { status, stdout, stderr } = spawnSync(process.execPath, [PODIUM_CLI, 'present', 'talk.md', '--no-open'], {
    cwd: folder,
    env,
    encoding: 'utf8',
    timeout: 120_000,
  })

  expect({ status, stdout }).toEqual({ status: 1, stdout: '' })
  expect(stderr).toMatch(/^.* can't load files from a path with # in it\. Rename "C#"\n$/)
})

it(
  'builds and exports an article with #, % and an apostrophe in its path, and keeps its name',
  { tags: 'full' },
  () => {
    const folder = join(createProject({ "C# talks/C#'s100%.md": ARTICLE }), 'C# talks')

    expect(runPodium("export C#'s100%.md", folder).status).toBe(0)
    expect(runPodium("build C#'s100%.md", folder).status).toBe(0)

    expect(readdirSync(folder).sort()).toEqual(["C#'s100%-site", "C#'s100%.md", "C#'s100%.pdf"])
    expect(existsSync(join(folder, "C#'s100%-site/slides.pdf"))).toBe(true)
  },
)

it.each(['present talk.md --no-open', 'export talk.md'])('names a # in the path of a component for %s', command => {
  const project = createProject({
    'C#/talk.md': `${ARTICLE}\n<!-- slide: file ./own.slide.md -->\n`,
    'C#/own.slide.md': '---\nlayout: default\nslidevRoot: true\n---\n\n<OwnBadge />\n',
    'C#/components/OwnBadge.vue': '<template><b>New</b></template>\n',
  })

  const { status, stderr } = runPodium(command, join(project, 'C#'))

  expect(status).toBe(1)
  expect(stderr.match(/path with # in it. Rename "C#"/g)).toHaveLength(1)
})

it.runIf(existsSync('/dev/full'))('reports a full disk in a Vite build as Node does', async () => {
  const root = createProject({ 'main.js': 'console.log(1)', 'out/keep': '' })
  symlinkSync('/dev/full', join(root, 'out/main.js'))
  const rolldownOptions = { input: join(root, 'main.js'), output: { entryFileNames: 'main.js' } }

  const building = buildForProduction({
    root,
    configFile: false,
    logLevel: 'silent',
    build: { outDir: 'out', emptyOutDir: false, rolldownOptions },
  })

  await expect(building).rejects.toMatchObject({ code: 'ENOSPC' })
})

import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { writeOutputFolder } from '../../src/safe-write/folder.ts'
import { formatManifest, MANIFEST_FILE } from '../../src/safe-write/generated-files-manifest.ts'
import { assertCanWriteSite } from '../../src/site/build-site.ts'

type Files = Record<string, string>

let parent: string
let site: string
beforeEach(() => {
  parent = fs.mkdtempSync(join(tmpdir(), 'output-folder-'))
  site = join(parent, 'site')
})
afterEach(() => fs.rmSync(parent, { recursive: true }))

function writeFiles(folder: string, files: Files): void {
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true })
    fs.writeFileSync(join(folder, name), text)
  }
}

function readFiles(folder: string): Files {
  return Object.fromEntries(
    fs
      .readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile() && entry.name !== MANIFEST_FILE)
      .map(entry => join(entry.parentPath, entry.name))
      .map(path => [relative(folder, path).replaceAll('\\', '/'), fs.readFileSync(path, 'utf8')]),
  )
}

function build(files: Files, path = site): Promise<void> {
  return writeOutputFolder({ path }, async draft => writeFiles(draft, files))
}

const USER_FILES = { 'CNAME': 'example.org', '.git/HEAD': 'gh-pages', 'assets/logo.png': 'mine' }

it("replaces generated files and keeps the user's, also through a symlink", async () => {
  writeFiles(site, USER_FILES)
  fs.symlinkSync(site, join(parent, 'link'), 'junction')
  await build({ 'index.html': '1', 'assets/a.js': '1', 'old/page/index.html': '1' })
  await build({ 'index.html': '2', 'assets/b.js': '2' }, join(parent, 'link'))
  expect(readFiles(site)).toEqual({ ...USER_FILES, 'index.html': '2', 'assets/b.js': '2' })
  expect(fs.existsSync(join(site, 'old'))).toBe(false)
  expect(fs.readdirSync(parent).sort()).toEqual(['link', 'site'])
})

it('leaves an unchanged file in place, and restores one that was edited or deleted', async () => {
  const files = { 'index.html': '1', 'edited.js': '1', 'deleted.js': '1' }
  await build(files)
  fs.utimesSync(join(site, 'index.html'), 1000, 1000)
  writeFiles(site, { 'edited.js': '2' })
  fs.rmSync(join(site, 'deleted.js'))

  await build(files)
  expect(readFiles(site)).toEqual(files)
  expect(fs.statSync(join(site, 'index.html')).mtimeMs).toBe(1_000_000)

  await build({ 'other.html': '1' })
  expect(readFiles(site)).toEqual({ 'other.html': '1' })
})

it.each(['assets/logo.png', 'CNAME/index.html', 'assets'])('changes nothing when %s collides', async name => {
  await build({ 'index.html': '1' })
  writeFiles(site, USER_FILES)
  await expect(build({ 'index.html': '2', [name]: '2' })).rejects.toThrow('refusing to overwrite')
  expect(readFiles(site)).toEqual({ ...USER_FILES, 'index.html': '1' })
})

it('reports a predictable collision before it builds', async () => {
  writeFiles(site, { 'index.html': 'mine', 'sw.js': 'const files = ["index.html"]' })
  const write = vi.fn()
  const output = { path: site, expectedFiles: ['index.html'] }
  await expect(writeOutputFolder(output, write)).rejects.toThrow('index.html: refusing to overwrite')
  expect(write).not.toHaveBeenCalled()
})

it('ignores manifest entries that leave the folder, follow a symlink or name a folder', async () => {
  writeFiles(parent, { 'outside/notes.md': 'mine' })
  const absolute = join(parent, 'outside/notes.md')
  const entries = ['../outside/notes.md', absolute, 'link/notes.md', 'link', '.git/HEAD', 'assets']
  writeFiles(site, { ...USER_FILES, [MANIFEST_FILE]: formatManifest(entries) })
  fs.symlinkSync(join(parent, 'outside'), join(site, 'link'), 'junction')
  await build({ 'index.html': '1' })
  await expect(build({ 'link/new.js': '2' })).rejects.toThrow('link: refusing to overwrite')
  expect(readFiles(join(parent, 'outside'))).toEqual({ 'notes.md': 'mine' })
  expect(readFiles(site)).toMatchObject(USER_FILES)
})

it('refuses a site without a manifest, whatever its service worker lists, and changes nothing', async () => {
  const worker = `const files = ["./","assets/a.js"]\nconst prefix = 'podium ' + registration.scope + ' '\n`
  const files = { ...USER_FILES, 'index.html': 'old', 'assets/a.js': 'old', 'sw.js': worker }
  const refusal =
    "index.html: refusing to overwrite a file that Podium didn't generate. Move it, or choose another folder with --output. " +
    'If the folder is an old output without its manifest, move all of it'
  writeFiles(site, files)

  expect(() => assertCanWriteSite(site, [])).toThrow(refusal)
  await expect(build({ 'index.html': 'new' })).rejects.toThrow(refusal)

  expect(readFiles(site)).toEqual(files)
  expect(fs.existsSync(join(site, MANIFEST_FILE))).toBe(false)
})

it('keeps the last good site when a build is killed, and cleans up on the next one', async () => {
  await build({ 'index.html': '1' })
  const { signal } = spawnSync(process.execPath, [
    '--input-type=module',
    '-e',
    `
    import { mkdirSync, writeFileSync } from 'node:fs'
    import { writeOutputFolder } from '${pathToFileURL(resolveProjectPath('packages/cli/src/safe-write/folder.ts')).href}'
    await writeOutputFolder({ path: ${JSON.stringify(site)} }, async (draft) => {
      mkdirSync(draft)
      writeFileSync(draft + '/index.html', 'half')
      process.kill(process.pid, 'SIGKILL')
    })`,
  ])
  expect(signal).toBe('SIGKILL')
  expect(readFiles(site)).toEqual({ 'index.html': '1' })
  await build({ 'index.html': '2' })
  expect(fs.readdirSync(parent)).toEqual(['site'])
})

it("removes a lesson's empty folders with its last file, unless the user has a file there", async () => {
  await build({ 'index.html': '1', 'tides/read/index.html': '1', 'waves/index.html': '1' })
  fs.mkdirSync(join(site, 'tides/read/pictures'))
  writeFiles(site, { 'waves/own/notes.txt': 'mine' })

  await build({ 'index.html': '2' })
  expect(fs.existsSync(join(site, 'tides'))).toBe(false)
  expect(readFiles(site)).toEqual({ 'index.html': '2', 'waves/own/notes.txt': 'mine' })
})

/** Of each built site, the fixture has only the manifest. The files that it lists get a placeholder. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { writeOutputFolder } from '../../packages/cli/src/safe-write/folder.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const MANIFEST = '.podium-manifest.json'
const USER_FILES = { 'CNAME': 'example.org', 'assets/logo.png': 'mine', 'read/answers.pdf': 'mine' }
const NEW_FILES = { 'index.html': 'new', 'slides.pdf': 'new' }

function restoreSite(release: string): string {
  const files: string[] = JSON.parse(readText(FIXTURES, release, 'site', MANIFEST)).files
  const site = createProject({ ...Object.fromEntries(files.map(name => [name, 'old'])), ...USER_FILES })
  cpSync(join(FIXTURES, release, 'site'), site, { recursive: true })
  return site
}

function rebuild(path: string): Promise<void> {
  return writeOutputFolder({ path }, async draft => {
    mkdirSync(draft)
    for (const [name, text] of Object.entries(NEW_FILES)) writeFileSync(join(draft, name), text)
  })
}

it.each(['0.14.0', '0.15.0'])("replaces every file of a site of %s, and keeps the user's", async release => {
  const site = restoreSite(release)

  await rebuild(site)

  expect(readProject(site)).toEqual({ ...USER_FILES, ...NEW_FILES, [MANIFEST]: expect.any(String) })
})

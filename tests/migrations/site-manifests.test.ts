/** Of each built site, the fixture has only the files that list the others. Those get a placeholder. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { listSiteFiles } from '../../packages/cli/src/migrations/list-site-files.ts'
import { writeOutputFolder } from '../../packages/cli/src/safe-write/folder.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const MANIFEST = '.podium-manifest.json'
const USER_FILES = { 'CNAME': 'example.org', 'assets/logo.png': 'mine', 'read/answers.pdf': 'mine' }
const NEW_FILES = { 'index.html': 'new', 'slides.pdf': 'new' }

const SITES: { release: string; files: string[] }[] = [
  { release: '0.14.0', files: JSON.parse(readText(FIXTURES, '0.14.0/site', MANIFEST)).files },
  // It has no manifest, only service workers.
  { release: '9b7368f', files: readText(FIXTURES, '9b7368f/site-files.txt').trim().split('\n') },
]

function restoreSite(release: string, files: string[]): string {
  const site = createProject({ ...Object.fromEntries(files.map(name => [name, 'old'])), ...USER_FILES })
  cpSync(join(FIXTURES, release, 'site'), site, { recursive: true })
  return site
}

function rebuild(path: string): Promise<void> {
  return writeOutputFolder({ path, listFilesWithoutManifest: listSiteFiles }, async draft => {
    mkdirSync(draft)
    for (const [name, text] of Object.entries(NEW_FILES)) writeFileSync(join(draft, name), text)
  })
}

it.each(SITES)("replaces every file of a site of $release, and keeps the user's", async ({ release, files }) => {
  const site = restoreSite(release, files)

  await rebuild(site)

  expect(readProject(site)).toEqual({ ...USER_FILES, ...NEW_FILES, [MANIFEST]: expect.any(String) })
})

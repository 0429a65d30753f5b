// @module-tag full
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { linkDependencies } from '../../../cli/test/link-dependencies.ts'
import { createProject, runPodium } from '../../../cli/test/run-podium.ts'

const root = join(import.meta.dirname, '../../../..')
const page = readFileSync(join(root, 'docs/contributing/writing-a-scene.md'), 'utf8')
const script = /^```ts\n([\s\S]*?)^```/m.exec(page)![1]!
let copy: string

beforeAll(() => {
  copy = mkdtempSync(join(tmpdir(), 'adding-a-scene-'))
  for (const path of ['bin', 'packages', 'scripts', 'talk/scenes', 'talk/locales', 'package.json'])
    cpSync(join(root, path), join(copy, path), { recursive: true })
  linkDependencies(copy)
})

afterAll(() => rmSync(copy, { recursive: true, force: true }))

it("plays the guide's script in a clone, with captions in both languages", () => {
  writeFileSync(join(copy, 'talk/scenes/pod-deleted.ts'), script.replace('podium-slides/scene', '#scene'))
  const program = `
    const { listSceneNames } = await import('./packages/kubernetes/src/scene-files/find-scene-files.ts')
    const { getSceneCaptions } = await import('./packages/kubernetes/src/scene-files/presenter-cues.ts')
    const captions = await Promise.all(['en', 'fr'].map(language => getSceneCaptions('pod-deleted', undefined, language)))
    console.log(JSON.stringify([listSceneNames().includes('pod-deleted'), ...captions]))`
  const [isKnown, english, french] = JSON.parse(
    execFileSync(process.execPath, ['--input-type=module', '-e', program], { cwd: copy, encoding: 'utf8' }),
  )
  expect(isKnown).toBe(true)
  expect(english).toHaveLength(3)
  expect(english.at(-1)).toMatch(/^The new pod has no node yet\. The scheduler /)
  expect(french.at(-1)).toMatch(/^Le nouveau pod n’a pas encore de nœud\. Le scheduler /)
})

describe("the guide's script in a user's project", () => {
  const article = '# Pods\n\n## Deleting one\n\n<!-- slide: scene pod-deleted -->\n'
  const files = { 'a.md': article, 'scenes/pod-deleted.ts': script }

  it('is drawn with its captions, and leaves other code in that folder alone', () => {
    const project = createProject({ ...files, 'scenes/game.ts': 'throw new Error("ran")\nexport default 1' })
    const program = `
      const { loadScene } = await import('${pathToFileURL(join(root, 'packages/kubernetes/src/vite/load-scene.ts'))}')
      console.log(JSON.stringify((await loadScene({ name: 'pod-deleted', language: 'fr' })).value))
      process.exit()`
    const drawn = execFileSync(process.execPath, ['--input-type=module', '-e', program], {
      cwd: project,
      encoding: 'utf8',
    })
    expect(JSON.parse(drawn).steps[0].caption).toMatch(/^On supprime B\./)
    expect(runPodium('check a.md --lang en --strict', project)).toMatchObject({ status: 0 })
    const { stdout } = runPodium('scenes', project)
    expect(stdout).toContain('pod-deleted\n  You delete B.')
    expect(stdout).not.toMatch(/^game$/m)
  })

  it('gets a warning for a missing caption', () => {
    const project = createProject({
      ...files,
      'scenes/pod-deleted.ts': script.replace("show('placed'", "show('bound'"),
    })
    const { status, stderr } = runPodium('check a.md --lang en --strict', project)
    expect(stderr).toMatch(/a\.md:\d+: warning: .*show\(\) uses the caption "bound"\. Add it to captions/)
    expect(status).toBe(1)
  })
})

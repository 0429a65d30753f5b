// @module-tag full
import { randomUUID } from 'node:crypto'
import { appendFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { createClone, readText, runNode } from './create-clone.ts'

const IMPORTS = `import { writeFileSync } from 'node:fs'
import { getSceneCaptions } from './packages/kubernetes/src/scene-files/presenter-cues.ts'
import { loadScene } from './packages/kubernetes/src/vite/load-scene.ts'
import { loadCheckpoints, simulateChapter } from './packages/kubernetes/src/vite/simulate-scene.ts'
`

const SCENE = `import { appendFileSync } from 'node:fs'
import version from './helpers/version.ts'
import scene from './original.ts'

function script(input, show, warn) {
  appendFileSync('runs.txt', version + ' ')
  scene.script(input, show, warn)
}

export default { ...scene, script }
`

function runScript(clone: string, script: string): string {
  const { status, stdout, stderr } = runNode(clone, '--input-type=module', '--eval', script)
  expect(status, stderr).toBe(0)
  return stdout.trim()
}

function createCloneWithScene(helper: string): string {
  const clone = createClone()
  const scene = join(clone, 'talk/scenes/the-board.ts')
  renameSync(scene, join(clone, 'talk/scenes/original.ts'))
  // An earlier test run must not have cached it.
  writeFileSync(scene, `${SCENE}// ${randomUUID()}`)
  writeFileSync(join(clone, 'talk/scenes/helpers/version.ts'), helper)
  return clone
}

it('simulates a scene once for its cues, slides and checkpoints, and again after each edit', () => {
  const clone = createCloneWithScene('export default "old"')
  const script = `await getSceneCaptions('the-board', undefined, 'en')
await Promise.all(['en', 'fr'].map(language => loadScene({ name: 'the-board', language })))
console.log((await loadCheckpoints('the-board')).value.clusters.some(Boolean))

for (const version of ['new', 'old']) {
  writeFileSync('talk/scenes/helpers/version.ts', \`export default "\${version}"\`)
  await simulateChapter('the-board')
}`

  expect(runScript(clone, IMPORTS + script)).toBe('true')
  expect(readText(clone, 'runs.txt')).toBe('old new old ')
})

it("keeps the caches when a package's test or README changes, and only then", () => {
  const clone = createClone()
  const hashAfterSaving = (...paths: string[]) => {
    for (const path of paths) {
      mkdirSync(dirname(join(clone, path)), { recursive: true })
      appendFileSync(join(clone, path), '\n')
    }
    return runScript(
      clone,
      `console.log((await import('./packages/cli/src/installation-hash.ts')).getInstallationHash())`,
    )
  }

  const original = hashAfterSaving()
  expect(hashAfterSaving('packages/cli/test/a.test.ts', 'packages/cli/README.md')).toBe(original)

  const sources = ['public/README.md', 'public/test/a.png', 'packages/cli/src/test/a.ts', 'packages/editor/src/a.md']
  const hashes = [original, ...sources.map(path => hashAfterSaving(path))]
  expect(new Set(hashes).size).toBe(hashes.length)
})

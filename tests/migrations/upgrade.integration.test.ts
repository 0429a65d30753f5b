import * as fs from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it, onTestFinished } from 'vitest'
import { parse, stringify } from 'yaml'
import { resolveProjectPath } from '#base/paths'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { rewriteReleasedImports } from '../../packages/kubernetes/src/scene-files/rewrite-imports.ts'
import { createClone, FIXTURES, readText, runNode } from '../talk/create-clone.ts'

const INSPECT_SCRIPT = 'tests/migrations/inspect-slides.ts'

/**
 * By release: the names that its config, its scene guide and its shipped scenes import. From 8beba6ae on, only the new
 * ones. From 0.11.0 on, also what its illustrations import from the packages and the shared shapes.
 */
const releasedImports: Record<string, Record<string, string[]>> = JSON.parse(readText(FIXTURES, 'imports.json'))

it.each(Object.entries(releasedImports))('resolves every name that %s imported', async (release, modules) => {
  const missing: string[] = []
  const folder = `dist/released-imports-${release}`
  fs.mkdirSync(resolveProjectPath(folder), { recursive: true })
  onTestFinished(() => fs.rmSync(resolveProjectPath(folder), { recursive: true }))
  for (const [index, [path, names]] of Object.entries(modules).entries()) {
    const script = resolveProjectPath(`${folder}/${index}.ts`)
    const specifier = path.startsWith('#') ? path : `../../${path}`
    fs.writeFileSync(script, `export { ${names.join(', ')} } from '${specifier}'\n`)
    const exports = await import(pathToFileURL(rewriteReleasedImports(script)).href)
    missing.push(...names.filter(name => exports[name] === undefined).map(name => `${path}: ${name}`))
  }
  expect(missing).toEqual([])
})

/** These releases had no portrait drawings, so each compilation would start a browser to draw them. */
function stubPortraitDrawings(clone: string, release: string): void {
  const files = fs.readdirSync(join(FIXTURES, release), { recursive: true, encoding: 'utf8' })
  for (const file of files.filter(name => /exam-path\.\w+\.svg$/.test(name)))
    fs.writeFileSync(join(clone, file.replace('exam-path', 'exam-path.upright')), '<svg viewBox="0 0 1 1"></svg>')
}

/** Copies the current Podium and adds a release's fixture. Captions join an existing file, as in a git merge. */
function createUpgradedClone(release: string): string {
  const clone = createClone()
  fs.cpSync(join(FIXTURES, release), clone, {
    recursive: true,
    filter(from, to) {
      if (!to.endsWith('.yaml') || !fs.existsSync(to)) return true
      const messages = parse(readText(to))
      for (const [key, added] of Object.entries(parse(readText(from)))) Object.assign(messages[key], added)
      fs.writeFileSync(to, stringify(messages))
      return false
    },
  })
  stubPortraitDrawings(clone, release)
  return clone
}

const compileDecks = (clone: string) => runNode(clone, 'packages/cli/src/podium.ts', 'deck', '--strict', '--out', '.')

const POD_DELETED = { scene: 'pod-deleted', en: 'The new pod has no node yet.', fr: 'Le nouveau pod n’a pas encore' }

describe.each([
  { release: 'fae557f', scene: 'node-registration', en: 'registers its node', fr: 'Le kubelet de node-1' },
  ...sampleCases(['9b7368f', 'ce69fc2', '61ca5fd']).map(release => ({ release, ...POD_DELETED })),
])('a clone of $release after an upgrade', ({ release, scene, ...captions }) => {
  it("shows the user's scene, captions and diagram", () => {
    const clone = createUpgradedClone(release)
    expect(compileDecks(clone)).toMatchObject({ stderr: '', status: 0 })
    expect(readText(clone, 'deck.config.ts')).toBe(readText(FIXTURES, release, 'deck.config.ts'))
    const inspected = runNode(clone, INSPECT_SCRIPT, scene)
    expect(inspected.status, inspected.stderr).toBe(0)
    const { slides, diagrams } = JSON.parse(inspected.stdout)
    for (const language of ['en', 'fr'] as const) {
      const deck = readText(clone, `lesson.${language}.md`)
      expect(deck.split(`<Scene name="${scene}"`).length - 1).toBe(release === 'fae557f' ? 1 : 2)
      expect(slides[language].scene).toContain(captions[language])
      expect(slides[language].scene).toContain(release === 'fae557f' ? 'POST nodes' : 'fvqk5')
      expect(slides[language].diagram).toContain(`diagrams/drawn/exam-path.${language}.svg`)
      expect(diagrams).toContain(`exam-path.${language}`)
    }
    if (release !== 'fae557f') expect(readText(clone, 'lesson.en.md')).toContain('Point at the scheduler.')
  })
})

it('reports a missing caption, and draws a diagram that was never drawn', () => {
  const clone = createUpgradedClone('ce69fc2')
  fs.writeFileSync(join(clone, 'locales/en.yaml'), readText(clone, 'locales/en.yaml').replace('placed:', 'other:'))
  fs.rmSync(join(clone, 'diagrams/drawn'), { recursive: true })
  const { stderr, status } = compileDecks(clone)
  expect(stderr).toMatch(/my-scene: .* scenes\.pod-deleted\.captions\.placed/)
  expect(stderr).not.toContain('exam-path')
  expect(readText(clone, 'diagrams/drawn/exam-path.en.svg')).toContain('<svg ')
  expect(status).toBe(1)
})

it('reports a kind of piece that no release had', () => {
  const clone = createUpgradedClone('fae557f')
  const file = join(clone, 'scenes/node-registration.ts')
  fs.writeFileSync(file, readText(file).replace('pieces: [', "pieces: [{ kind: 'map', id: 'nodes' },"))
  const { stderr, status } = compileDecks(clone)
  expect(stderr).toContain('my-scene: piece "nodes" has the unknown kind "map"')
  expect(status).toBe(1)
})

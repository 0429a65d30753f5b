import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const root = join(import.meta.dirname, '../../..')
const page = readFileSync(join(root, 'docs/contributing/writing-a-scene.md'), 'utf8')
/** Returns the guide's code blocks of one language, in order. */
function getCodeBlocks(language: string) {
  return [...page.matchAll(new RegExp(`^\`\`\`${language}\n([\\s\\S]*?)^\`\`\``, 'gm'))].map(([, code]) => code!)
}
const [script = ''] = getCodeBlocks('ts')
/** The same script with the import paths of earlier releases. */
const legacyScript = readFileSync(join(root, 'tests/fixtures/released/ce69fc2/scenes/pod-deleted.ts'), 'utf8')
let copy: string

beforeAll(() => {
  copy = mkdtempSync(join(tmpdir(), 'adding-a-scene-'))
  for (const path of [
    'packages',
    'src/cache.ts',
    'src/errors.ts',
    'src/paths.ts',
    'src/kubernetes/entries/content.ts',
    'src/kubernetes/talk-paths.ts',
    'src/kubernetes/scenes',
    'src/locales',
    'talk/scenes',
    'talk/locales',
    'package.json',
  ]) {
    cpSync(join(root, path), join(copy, path), { recursive: true })
  }
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'))
  for (const [at, language] of ['en', 'fr'].entries()) {
    const messages = join(copy, `talk/locales/${language}.yaml`)
    writeFileSync(
      messages,
      readFileSync(messages, 'utf8').replace(/^scenes:\n/m, `scenes:\n${getCodeBlocks('yaml')[at]}`),
    )
  }
})

afterAll(() => rmSync(copy, { recursive: true, force: true }))

describe.each([
  ['docs/contributing/writing-a-scene.md, followed to the letter', 'talk/scenes', script],
  ['the same for an earlier release', 'scenes', legacyScript],
  ['that, after git has moved the file', 'talk/scenes', legacyScript],
])('%s', (_, folder, text) => {
  it.each([
    ['en', 'The new pod has no node yet. The scheduler binds it to one.'],
    ['fr', 'Le nouveau pod n’a pas encore de nœud. Le scheduler lui en affecte un.'],
  ])('produces a playable scene with captions (%s)', (language, last) => {
    const file = join(copy, folder, 'pod-deleted.ts')
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
    const program = `
      const { listSceneNames } = await import('./src/kubernetes/scenes/find-scene-files.ts')
      const { getSceneCaptions } = await import('./src/kubernetes/scenes/presenter-cues.ts')
      console.log(JSON.stringify([listSceneNames().includes('pod-deleted'), await getSceneCaptions('pod-deleted', undefined, '${language}')]))`
    const [isKnown, captions] = JSON.parse(
      execFileSync(process.execPath, ['--input-type=module', '-e', program], { cwd: copy, encoding: 'utf8' }),
    )
    rmSync(file)
    expect(isKnown).toBe(true)
    expect(captions).toHaveLength(3)
    expect(captions.at(-1)).toBe(last)
  })
})

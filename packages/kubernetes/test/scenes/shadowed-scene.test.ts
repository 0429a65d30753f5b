import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { resolveConfigIllustrations } from '../../src/deck/resolve-illustrations.ts'
import { getShadowedSceneWarning } from '../../src/scene-files/find-scene-files.ts'

it("warns if a scene in scenes/ has the name of one of the talk's", async () => {
  const root = mkdtempSync(join(tmpdir(), 'podium-scenes-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  for (const folder of ['scenes', 'talk/scenes']) mkdirSync(join(root, folder), { recursive: true })
  for (const file of ['scenes/twin.ts', 'talk/scenes/twin.ts', 'scenes/mine.ts']) writeFileSync(join(root, file), '')
  const slides = { first: { scene: 'twin' }, second: { scene: 'mine' } }
  const deck = { article: 'a.md', language: 'en', output: 'slides.md', slides }
  const { problems } = await resolveConfigIllustrations(deck, root)
  expect(problems.filter(problem => problem.includes('is ignored'))).toEqual([
    'deck.config.ts: first: scenes/twin.ts is ignored because talk/scenes/twin.ts has the same name. ' +
      'Rename your scene to use it',
  ])
})

it.each(['export default scene', 'export { scene as default }', "export { default } from './other.ts'"])(
  "doesn't let a helper module in talk/scenes/ hide a scene with %s",
  source => {
    const root = mkdtempSync(join(tmpdir(), 'podium-scenes-'))
    onTestFinished(() => rmSync(root, { recursive: true, force: true }))
    for (const folder of ['scenes', 'talk/scenes']) mkdirSync(join(root, folder), { recursive: true })
    writeFileSync(join(root, 'talk/scenes/twin.ts'), 'export const REPLICAS = 3')
    writeFileSync(join(root, 'scenes/twin.ts'), source)

    expect(getShadowedSceneWarning('twin', root)).toBeUndefined()
  },
)

import { describe, expect, it } from 'vitest'
import { playScene } from '#scenes/play'
import { getScenesToPlay } from '#scenes/slide'
import { resolveArticleIllustrations } from '../../src/deck/resolve-illustrations.ts'
import { getSceneCaptions, loadSceneSequence } from '../../src/scene-files/presenter-cues.ts'
import { createScenesPlugin, getSceneModuleId } from '../../src/vite/scenes-plugin.ts'

describe('a scene that includes another', () => {
  it.each([
    ['node-lost', 'heartbeat', 'repaired'],
    ['etcd-watch', 'polling', 'relisted'],
    ['rolling-update', 'wish', 'undone'],
    ['scheduler-unschedulable', 'full', 'takes'],
    ['first-visit', 'list', 'old-rule'],
  ])('%s plays both parts when used alone', async (name, first, last) => {
    const steps = (await loadSceneSequence(name))
      .flatMap(scene => playScene(scene))
      .map(({ caption }) => caption.key.split('.').at(-1))
    expect([steps[0], steps.at(-1)]).toEqual([first, last])
    expect(await getSceneCaptions(name, undefined, 'en')).toHaveLength(steps.length)
  })

  it("includes both parts in the slide's module", async () => {
    type Load = (this: { addWatchFile: () => void }, id: string) => Promise<{ code: string }>
    const { load } = createScenesPlugin() as unknown as { load: { handler: Load } }
    const countSteps = async (input?: string) => {
      const id = `\0${getSceneModuleId({ name: 'node-lost', input, language: 'en' })}`
      const { code } = await load.handler.call({ addWatchFile: () => {} }, id)
      return code.match(/\\"caption\\"/g)?.length
    }
    expect(await countSteps()).toBe((await getSceneCaptions('node-lost', undefined, 'en')).length)
    expect(await countSteps('{"part":true}')).toBe((await getSceneCaptions('node-lost', { part: true }, 'en')).length)
  })

  it('plays only its own part if another slide shows the rest', async () => {
    const illustrateScenes = async (scenes: string[]) => {
      const { illustrations, problems } = await resolveArticleIllustrations(
        scenes.map((scene, line) => ({ key: scene, line, config: { scene } })),
        'a.md',
        'en',
      )
      expect(problems).toEqual([])
      return scenes.map(scene => illustrations.get(scene)!)
    }
    const [alone] = await illustrateScenes(['node-lost'])
    const [before, after] = await illustrateScenes(['node-silent', 'node-lost'])
    expect(alone!.markup).toBe('<Scene name="node-lost" />')
    expect(after!.markup).toBe('<Scene name="node-lost" :input=\'{"part":true}\' />')
    expect(alone!.cues).toEqual([...before!.cues!, ...after!.cues!])
  })
})

it('shows the deleted node in a deck that only names load-balancer', () => {
  expect(getScenesToPlay('load-balancer')).toEqual(['load-balancer', 'node-deleted'])
})

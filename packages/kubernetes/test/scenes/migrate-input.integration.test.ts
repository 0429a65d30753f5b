import type { Scene } from '#scenes/input'
import { describe, expect, it } from 'vitest'
import { SceneInputError } from '#scenes/input'
import { migrateSceneInput, playScene } from '#scenes/play'
import { resolveArticleIllustrations } from '../../src/deck/resolve-illustrations.ts'
import { upgradeSlideConfig } from '../../src/deck/upgrade-slide-config.ts'
import { getSceneCaptions, loadScene, loadSceneSequence } from '../../src/scene-files/presenter-cues.ts'
import { createScenesPlugin, getSceneModuleId } from '../../src/vite/scenes-plugin.ts'

const createNode = (name: string) => ({ name, cpu: '4', memory: '8Gi', used: { cpu: '1', memory: '2Gi' } })
const createNodes = (count: number) => Array.from({ length: count }, (_, index) => createNode(`n${index}`))

/** Inputs that fae557f accepted. */
const inputs = [
  ['etcd-raft', { members: 5 }],
  ['api-request', { name: 'shop', replicas: 2 }],
  ['etcd-watch', { deployment: 'shop', pods: ['shop-1', 'shop-2'] }],
  ['watch-fanout', { cache: 4 }],
  [
    'scheduler-unschedulable',
    { pod: { name: 'web', cpu: '2', memory: '1Gi' }, replicas: 12, nodes: [createNode('a')] },
  ],
  ['scheduler-decision', { pod: { name: 1, cpu: '2', memory: '1Gi', priority: 5 }, nodes: createNodes(6) }],
] as const

describe('a scene with the input of an earlier release', () => {
  it.each(inputs)('%s uses the closest input and prints a one-line notice', async (name, input) => {
    const scene = await loadScene(name)
    const { input: today, notice } = migrateSceneInput(scene, input)
    expect(() => scene.read(today)).not.toThrow()
    expect(notice).toMatch(new RegExp(`^the scene ${name} no longer supports .*: [^\\n]+$`))
    expect((await upgradeSlideConfig({ scene: name, input: input as never })).notice).toBe(notice)
  })

  it.each([
    ['etcd-raft', { member: 5 }],
    ['etcd-raft', [5]],
    ['node-lost', { nodes: 3 }],
    ['scheduler-decision', { pod: { cpu: 'much' } }],
  ])('%s rejects %j, which no release accepted', async (name, input) => {
    const found = await loadScene(name)
    expect(() => migrateSceneInput(found, input)).toThrow(SceneInputError)
  })

  it.each([
    [createNodes(6), 6, undefined],
    [createNodes(51), 50, expect.stringContaining('only the first 50 nodes are compared')],
    [[...createNodes(5), { name: 'x' }], 5, expect.stringContaining('first 5 nodes are compared (nodes[5].cpu: ')],
  ])('keeps as many nodes as the scheduler accepts (%#)', async (nodes, count, notice) => {
    const migrated = migrateSceneInput(await loadScene('scheduler-decision'), { nodes })
    expect(migrated).toEqual({ input: { nodes: nodes.slice(0, count) }, notice })
  })

  it('receives it unchanged if it accepts it', () => {
    const again: Scene = { name: 'etcd-raft', example: {}, read: input => input, script: () => {} }
    expect(migrateSceneInput(again, { members: 5 })).toEqual({ input: { members: 5 } })
  })
})

describe('a scene that was split in two', () => {
  it.each([
    ['node-lost', 'heartbeat', 'repaired'],
    ['etcd-watch', 'opened', 'relisted'],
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

it('replaces a removed component with the closest current one', async () => {
  expect(await upgradeSlideConfig({ component: 'ClusterStar', minutes: 1 })).toEqual({
    slide: { component: 'ClusterStrand', props: { view: 'whole' }, minutes: 1 },
    notice: 'ClusterStar was removed, so ClusterStrand is shown instead',
  })
  expect((await upgradeSlideConfig({ component: 'WhoRunsWhat' })).notice).toBeUndefined()
})

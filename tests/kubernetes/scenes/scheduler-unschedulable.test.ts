import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import scene from '../../../talk/scenes/scheduler-unschedulable.ts'

const frames = playScene(scene)
const findFrame = (caption: string) => frames.find(({ caption: { key } }) => key.endsWith(`.${caption}`))!
const findNode = (caption: string, node: string) => findFrame(caption).nodes!.find(({ id }) => id === node)!

describe('scheduler-unschedulable', () => {
  it('matches the recorded message for four full nodes and one tainted node', () => {
    const recorded = readFileSync('packages/cluster/test/fixtures/recordings/cluster/addnode/story.txt', 'utf8')
    expect(recorded).toContain(findFrame('why').message!.words.replace(/…$/, ''))
    expect(findFrame('why').nodes!.every(({ refuses }) => refuses)).toBe(true)
  })

  it("never exceeds a node's capacity", () => {
    for (const { nodes = [], index } of frames) {
      for (const { id, capacity, pods = [] } of nodes) {
        expect(
          pods.reduce((sum, { asks }) => sum + asks!.cpu, 0),
          `${id} in step ${index + 1}`,
        ).toBeLessThanOrEqual(capacity!.cpu)
      }
    }
  })

  it('keeps pods away from a new node until it is ready', () => {
    expect(findNode('joins', 'node-5')).toMatchObject({ taint: expect.stringContaining('not-ready'), pods: [] })
    expect(findNode('ready', 'node-5').taint).toBeUndefined()
    expect(findNode('fits', 'node-5').pods).toHaveLength(3)
  })
})

// @module-tag full
/** The commands that a block shares with a watch and a lab. */
import type { WorkloadChart } from '#scenes/frames'
import { describe, expect, it } from 'vitest'
import { parseSceneBlock } from '#compiler'
import { createFrames, playSceneBlock } from '../../play-block.ts'

const CREATE = 'kubectl create deployment web --image=nginx'
const AUTOSCALED = ['begin:', `- ${CREATE}`, '- kubectl set resources deployment web --requests=cpu=1', '---']

async function play(...lines: string[]) {
  const script = parseSceneBlock(lines.join('\n'))
  const { frames, captions } = createFrames(await playSceneBlock(script), script, 'en')

  return {
    times: frames.map(({ time }) => time),
    charts: frames.map(({ chart }) => chart as WorkloadChart),
    text: captions.join(' ').replace(/\s/g, ' '),
  }
}

it('starts with a sleep', async () => {
  const { times, charts, text } = await play('begin:', '- stop node-1', '- sleep 1', '---', 'sleep 60', 'sleep 10')

  expect(times.at(-1)! - times[0]!).toBe(70_000)
  expect(charts[1]!.command!.text).toBe('sleep 60')
  expect(text).toContain('marks node-1 NotReady')
})

it('takes letters in begin, and numbered names', async () => {
  const { text } = await play('begin:', `- ${CREATE}`, '- kubectl delete pod A', '---', 'kubectl delete pod web-2')
  expect(text).toContain('kubectl deletes A.')
})

it('shows two minutes of a CronJob', async () => {
  const { times } = await play("kubectl create cronjob a --image=busybox --schedule='* * * * *' -- date")
  expect(Math.round((times.at(-1)! - times[0]!) / 1_000)).toBe(120)
})

it("shows a command's own effect with sleep 0, and no other", async () => {
  const { charts } = await play(CREATE, 'sleep 0')
  expect(charts.at(-1)).toMatchObject({ cards: [{ title: 'Deployment web' }], pods: [] })
})

it.each([[[]], [['sleep 0']]])('keeps the pods when the API server restarts, with %j', async wait => {
  const { charts, text } = await play('begin:', `- ${CREATE}`, '---', 'stop api-server', 'start api-server', ...wait)

  expect(charts.map(({ pods }) => pods.length)).toEqual([1, 1, 1])
  expect(text).toMatch(/The API server stops. The API server starts again.$/)
})

it('shows what the API server still says while the controllers are stopped', async () => {
  const setup = ['visitors: web', 'begin:', `- ${CREATE} --replicas=2`, '- kubectl expose deployment web --port=80']
  const { charts, text } = await play(...setup, '---', 'stop controllers', 'kubectl delete pod A', 'kubectl get deploy')

  expect(charts.at(-1)).toMatchObject({
    pods: [{ label: 'B' }],
    service: { endpoints: 'A · B' },
    cards: [{ status: '2/2 Ready' }],
    legend: [{ text: 'controller manager: stopped' }],
  })
  expect(text).toMatch(/stopped, so Deployment web still reports 2 Ready pods instead of 1\.$/)
  expect(text).not.toContain('1 of 2')
})

it('draws the API server as off until it starts again', async () => {
  const { charts } = await play('stop api-server', 'start api-server')
  expect(charts.map(chart => chart.isApiServerOff ?? false)).toEqual([false, true, false])
})

it('puts what happens after a read under the sleep that follows it', async () => {
  const { charts } = await play('stop node-2', 'sleep 5', 'kubectl get nodes', 'sleep 90')
  expect(charts.slice(1).map(({ command }) => command!.text)).toEqual(['stop node-2', 'kubectl get nodes', 'sleep 90'])
})

it.each([
  ['kubectl drain node-1 --force', [`- ${CREATE}`]],
  ['kubectl taint node node-1 a=b:NoExecute', []],
])('says that only the pod without an owner is lost after %s', async (command, others) => {
  const { text } = await play('nodes: 1', 'begin:', ...others, '- kubectl run solo --image=nginx', '---', command)
  expect(text).toContain('. solo has no owner, so nothing replaces it.')
})

describe('a node that joins', () => {
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'extra' },
    status: { capacity: { cpu: 4, memory: '8Gi' } },
  }
  const join = `kubectl apply -f - <<EOF\n${JSON.stringify(node)}\nEOF`

  it('is drawn with its pods', async () => {
    const { charts } = await play('nodes: 1', '---', join, `${CREATE} --replicas=2`)

    expect(charts.at(-1)!.nodes.map(({ id }) => id)).toEqual(['node-1', 'extra'])
    expect(charts.at(-1)!.pods.map(pod => pod.node)).toContain('extra')
  })

  it('counts towards the limit', async () => {
    await expect(play('nodes: 5', '---', join)).rejects.toThrow('there are 6 nodes, and 5 fit')
  })
})

describe('an autoscaler', () => {
  const autoscale = (max: number) => `kubectl autoscale deployment web --max=${max} --cpu=50%`

  it('scales by what it measures, and waits before it scales down', async () => {
    const { text, charts } = await play(...AUTOSCALED, autoscale(8), 'load web 3', 'load web 0')

    expect(text).toContain('CPU is at 75% for a target of 50%, so the autoscaler scales web from 4 to 6.')
    expect(text).toContain('CPU is at 0% for a target of 50%, but the autoscaler waits up to 5 min')
    expect(text).toContain('5 min later, CPU is at 0%, so the autoscaler scales web from 6 to 1.')
    expect(charts.flatMap(({ cards }) => cards.map(({ status }) => status))).toContain('CPU 300%, target 50%')
  })

  it("isn't said to wait at its minimum or its maximum", async () => {
    const { text } = await play(...AUTOSCALED, autoscale(2), 'load web 3', 'load web 1')

    expect(text).toContain('stay at 150% CPU for a target of 50%: the autoscaler is at its maximum.')
    expect(text).not.toContain('waits')
  })

  it('names a missing request', async () => {
    expect((await play(CREATE, autoscale(2))).text).toContain('missing request for cpu in container nginx.')
  })
})

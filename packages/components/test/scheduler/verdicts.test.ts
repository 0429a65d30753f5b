import type { SchedulingChart } from '#scenes/frames'
import type { Translate } from '../../src/scheduler/picture/text.ts'
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { playScene } from '#scenes/play'
import { listBlockingRules } from '../../src/scheduler/picture/pod-rules.ts'
import { describeVerdicts } from '../../src/scheduler/picture/verdicts.ts'
import scene from '../../src/scheduler/scheduler-decision.ts'
import { createNodes } from './course-inputs.ts'
import { createAntiAffinity, HOSTNAME } from './scheduler-inputs.ts'

const translate = createTranslator('en', readMessages('en'))
const t: Translate = (key, params) => translate({ key: `scene.chart.${key}`, params }).replaceAll(/\s/g, ' ')

function getLastChart(input: object): SchedulingChart {
  return playScene(scene, input).find(({ isStill }) => isStill)!.chart as SchedulingChart
}

function listVerdicts(input: object, drawnResource?: string): string[] {
  const verdicts = [...describeVerdicts(t, getLastChart(input), drawnResource).values()]
  return verdicts.map(({ kind, figure, texts }) => `${kind}: ${[figure ?? [], texts[0]].flat().join(' ')}`)
}

describe('the words above a jar', () => {
  it('describe the node, and why an emptier one lost', () => {
    const preference = { matchExpressions: [{ key: 'zone', operator: 'In', values: ['b'] }] }
    const nodes = createNodes(
      { labels: { disk: 'hdd', zone: 'b' } },
      { cpu: 8, labels: { disk: 'ssd', zone: 'a' } },
      { labels: { disk: 'ssd', zone: 'b' } },
    )
    const pod = {
      nodeSelector: { disk: 'ssd' },
      affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, preference }] } },
    }

    expect(listVerdicts({ nodes, pod }, 'cpu')).toEqual([
      'failed: has disk=hdd',
      'neutral: emptier, but zone=a',
      'chosen: zone=b',
    ])
  })

  it('name a share unless the jars show its resource', () => {
    const input = { nodes: createNodes({ cpu: 1 }, {}, { cpu: 8 }) }

    expect(listVerdicts(input, 'cpu')).toEqual([
      'failed: only 1 CPU free',
      'neutral: 50% free with B',
      'chosen: 75% free',
    ])
    expect(listVerdicts(input).at(-1)).toBe('chosen: 75% CPU free')
  })
})

it('names the rule that holds a Pending pod back', () => {
  const chart = getLastChart({
    nodes: createNodes({}),
    pods: [{ name: 'web', node: 'n1' }],
    pod: createAntiAffinity('web', HOSTNAME),
  })

  expect(listBlockingRules(t, chart).map(({ texts }) => texts[0])).toEqual([
    'anti-affinity: never beside another web pod',
  ])
})

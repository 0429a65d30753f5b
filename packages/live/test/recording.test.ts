import type { Unstructured } from '#cluster/apiserver'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { playScene } from '#scenes/play'
import { buildRecordingSteps, getStepsBetween } from '../src/recording/build-steps.ts'
import scene from '../src/recording/cluster-story.ts'
import { compressRecording, decompressRecording } from '../src/recording/compress.ts'
import { createLineWriter, parseRecording, sliceByLines, sliceByTime } from '../src/recording/file-format.ts'
import { convertAuditLog } from '../src/recording/from-audit-log.ts'
import { parseAuditRecord } from '../src/recording/parse-audit-log.ts'

const fixtures = join(import.meta.dirname, '../../../tests/fixtures')
const readFixture = (name: string) => readFileSync(join(fixtures, 'stories', name), 'utf8')
const getSummaries = (text: string, without: string[] = []) =>
  buildRecordingSteps(text, without).steps.map(({ summary }) => summary)

describe('released recordings', () => {
  // Recorded in format 1. Later rules may improve the steps, but must not produce fewer.
  const minimums: Record<string, [steps: number, last: string]> = {
    'rollout.story': [29, 'kubelet → Pod/xt6nh'],
    'night.story': [60, 'kubelet → Node/node-2'],
  }

  it.each(readdirSync(join(fixtures, 'stories')))('%s opens completely', name => {
    const text = readFixture(name)
    const [steps, last] = minimums[name]!
    const summaries = getSummaries(text)
    expect(summaries.length).toBeGreaterThanOrEqual(steps)
    expect(summaries.at(-1)).toBe(last)
    expect(parseRecording(text).changes).toHaveLength(text.trim().split('\n').length - 1)
  })

  it('show a rollout in order, with one writer per step', () => {
    const summaries = getSummaries(readFixture('rollout.story'), ['EndpointSlice'])
    expect(summaries.slice(1, 5)).toEqual([
      'client → Deployment/web',
      'deployment-controller → ReplicaSet/777f9fc55f',
      'replicaset-controller → Pod/sfchc',
      'kube-scheduler → Pod/sfchc',
    ])
    expect(summaries.filter(line => line.includes(' · '))).toEqual([])
  })
})

it('accepts unknown fields and kinds, a truncated last line, a BOM and CRLF', () => {
  const lines = [
    '{"story":1,"began":"2026-12-22T15:20:52Z","home":"shop","who":"audit","mood":"calm"}',
    '{"of":"Pod/shop/a","is":{"spec":{"nodeName":"n","colour":"red"}}}',
    '{"at":5,"by":"kubectl","of":"Moon/shop/a","is":{}}',
    '{"at":9,"by":"kubectl","of":"Pod/shop/a","is":null}',
  ]
  expect(getSummaries(`\uFEFF${lines.join('\r\n')}\r\n{"at":12,"o`)).toEqual(['', 'kubectl → Pod/a'])
})

it.each([
  ['{"kind":"List"}', /^not a recording: .*podium watch --record/],
  ['', /^not a recording/],
  [
    '{"story":2,"began":"2026-12-22T15:20:52Z"}',
    /^this recording needs a newer version of Podium \(format 2\)\. .*npm install/,
  ],
  ['{"story":1,"began":"2026-12-22T15:20:52Z"}\n{"of":3}\n{}', /^line 2: expected an object reference in "of"/],
  ['{"story":1,"began":"2026-12-22T15:20:52Z"}\nnonsense\n{}', /^line 2: expected a JSON object$/],
])('rejects %j with a one-line error', (text, message) => {
  expect(() => parseRecording(text)).toThrow(message)
})

it("records no fields that the view doesn't show", () => {
  const secret = 'hunter2'
  const pod: Unstructured = {
    kind: 'Pod',
    metadata: {
      name: 'web',
      namespace: 'shop',
      uid: 'u',
      labels: { secret },
      annotations: { secret },
      managedFields: [{ manager: secret }],
    },
    spec: {
      nodeName: 'node-1',
      containers: [{ name: secret, image: 'nginx', command: [secret], env: [{ name: 'PASSWORD', value: secret }] }],
      volumes: [{ secret: { secretName: secret } }],
    },
    status: {
      podIP: secret,
      phase: 'Running',
      conditions: [{ type: 'Ready', status: 'True', message: secret }],
      containerStatuses: [{ image: secret, state: { terminated: { reason: 'Error', message: secret } } }],
    },
  }
  const write = createLineWriter()
  const lines = [
    pod,
    { ...pod, kind: 'Secret' },
    { ...pod, kind: 'ConfigMap' },
    {
      kind: 'Event',
      type: 'Warning',
      reportingComponent: 'kubelet',
      metadata: { name: 'e' },
      message: `Readiness probe failed: ${secret}`,
      involvedObject: { kind: 'Pod', name: 'web', uid: secret },
    },
  ].map(object => write({ type: 'ADDED', object }))
  expect(lines.map(line => line !== undefined)).toEqual([true, false, false, true])
  expect(lines.join('')).not.toContain(secret)
})

describe('a slice of a recording', () => {
  const text = readFixture('night.story')

  it('has the same steps as the whole file, and no earlier history', () => {
    const { steps } = buildRecordingSteps(text)
    const [from, to] = [steps[20]!.line, steps[40]!.line]
    const part = decompressRecording(compressRecording(sliceByLines(text, from, to)))
    const getNodesAt = (story: string, line: number) =>
      buildRecordingSteps(story)
        .at(line)
        .content.nodes!.map(({ id, refuses, pods }) => [
          id,
          refuses,
          pods!.map(({ name, state }) => (name.length > 1 ? name : state)),
        ])
    for (const { line, summary } of steps.slice(21, 41)) {
      expect(buildRecordingSteps(part).at(line).summary).toBe(summary)
      expect(getNodesAt(part, line).map(([id, , pods]) => [id, (pods as string[]).length])).toEqual(
        getNodesAt(text, line).map(([id, , pods]) => [id, (pods as string[]).length]),
      )
    }
    expect(parseRecording(part).changes.filter(({ at }) => at === undefined).length).toBeLessThan(from)
    expect(parseRecording(part).changes.at(-1)!.line).toBe(to)
  })

  it('starts with the state at the given time', () => {
    const lost = sliceByTime(text, Date.parse('2026-12-22T15:28:00Z'), Date.parse('2026-12-22T15:33:10Z'), [
      'EndpointSlice',
    ])
    expect(getSummaries(lost)[1]).toBe('node-lifecycle-controller → Node/node-2, Pod/b92zq')
    expect(lost).not.toContain('EndpointSlice')
    expect(lost.length).toBeLessThan(text.length / 3)
  })

  it('keeps the line numbers of the whole file', () => {
    const story = buildRecordingSteps(text, ['EndpointSlice'])
    const [first, second, ...others] = getStepsBetween(
      story,
      Date.parse('2026-12-22T15:28:00Z'),
      Date.parse('2026-12-22T15:33:10Z'),
    )
    expect([first!.summary, first!.content.messages]).toEqual(['', []])
    expect(story.at(second!.line).summary).toBe('node-lifecycle-controller → Node/node-2, Pod/b92zq')
    expect(others.at(-1)!.line).toBeLessThan(story.steps.at(-1)!.line)
    expect(getStepsBetween(story, 0, Infinity)).toHaveLength(story.steps.length)
  })
})

describe('an overnight audit log', () => {
  const lines = gunzipSync(
    readFileSync(join(fixtures, '../../packages/cluster/test/fixtures/recordings/real/night-audit.jsonl.gz')),
  )
    .toString()
    .split('\n')
  const events = lines.flatMap(line => parseAuditRecord(line))

  it('attributes each write after a node failure', () => {
    const summaries = getSummaries(convertAuditLog(events, 'night'), ['EndpointSlice', 'Event'])
    const silence = summaries.indexOf('node-lifecycle-controller → Node/node-2, Pod/b92zq')
    expect(
      summaries.slice(silence).filter(line => !line.includes('Deployment/') && !line.includes('ReplicaSet/')),
    ).toEqual([
      'node-lifecycle-controller → Node/node-2, Pod/b92zq',
      'taint-eviction-controller → Pod/b92zq',
      'replicaset-controller → Pod/gd89z',
      'kube-scheduler → Pod/gd89z',
      'kubelet → Pod/gd89z',
      'kubelet → Pod/b92zq',
      'kubelet → Pod/b92zq',
      'kubelet → Node/node-2',
    ])
  })

  it("is parsed inside cloud providers' wrappers", () => {
    const event = lines.find(line => parseAuditRecord(line).length)!
    const wrapped = [
      JSON.stringify({ timestamp: 1, message: event }),
      JSON.stringify({ properties: { log: event } }),
      JSON.stringify({ kind: 'EventList', items: [JSON.parse(event)] }),
    ]
    expect(wrapped.map(line => parseAuditRecord(line))).toEqual(wrapped.map(() => parseAuditRecord(event)))
  })

  it('invents nothing at level Metadata, and says what is unknown', async () => {
    const blind = convertAuditLog(
      events.map(({ requestObject: _, responseObject: __, ...event }) => ({ ...event, level: 'Metadata' })),
      'night',
    )
    const steps = buildRecordingSteps(blind).steps.map(({ content, summary }) => ({
      summary,
      cards: content.cards!,
      nodes: content.nodes!,
    }))
    expect(steps.some(({ summary }) => summary === 'kube-scheduler → Pod/gd89z')).toBe(true)
    // No counts, images or readiness; only deletions are known.
    expect([
      ...new Set(
        steps.flatMap(({ cards }) =>
          cards.flatMap(({ field, also }) => [field, also].filter(Boolean).map(each => JSON.stringify(each))),
        ),
      ),
    ]).toEqual(['{"key":"scene.card.deleted","params":{}}'])
    expect(steps.flatMap(({ nodes }) => nodes.filter(({ refuses }) => refuses))).toEqual([])
    const frames = playScene(scene, {
      story: compressRecording(blind),
      cues: [[30, 'Somebody wrote.']],
    })
    expect(frames.at(-1)!.simplified!.key).toBe('scenes.cluster-story.blind')
  })
})

describe('a recording on a slide', async () => {
  const night = readFileSync(join(import.meta.dirname, '../../../talk/article/night.story'), 'utf8')
  const story = compressRecording(sliceByLines(night, 102, 122, ['Deployment/shop', 'Pod/others', 'Pod/visitor']))
  const play = (caption: string) =>
    playScene(scene, { story, cues: [102, 105, 107, 120, 121, 122].map(line => [line, caption]) })
  const getReplicaSetName = (caption: string) =>
    play(caption)[0]!.cards!.find(({ kind }) => kind === 'ReplicaSet')!.name

  it('prints every step that the author chose', () => {
    expect(play('A step.').filter(({ isPrinted }) => isPrinted)).toHaveLength(6)
  })

  it('shows an evicted pod as Terminating', () => {
    expect(play('A step.')[3]!.cards!.find(({ state }) => state === 'deleting')!.field).toBe('Terminating')
  })

  it('crosses out a node only while its kubelet is silent', () => {
    const recording = buildRecordingSteps(night)
    const getNode = (line: number) => recording.at(line).content.nodes!.find(({ id }) => id === 'node-2')!

    expect(getNode(120).refuses).toBe(true)
    expect(getNode(140).refuses).toBeUndefined()
  })

  it('hides the hash of the only ReplicaSet, unless a caption mentions it', () => {
    expect(getReplicaSetName('A step.')).toBe('web-…')
    expect(getReplicaSetName('Look at 5c9cc6b484.')).toBe('5c9cc6b484')
  })
})

import { describe, expect, it } from 'vitest'
import { getFilterResults, getPluginScores, makeNode, makePod, scheduleOn } from '../helpers.ts'

const zone = 'topology.kubernetes.io/zone'
const makeZonedNode = (name: string, value: string) => makeNode(name, { labels: { [zone]: value } })
const nodes = [makeZonedNode('a', '1'), makeZonedNode('b', '1'), makeZonedNode('c', '2'), makeNode('d')]
function makeTerm(app: string, others: object = {}) {
  return {
    topologyKey: zone,
    labelSelector: { matchLabels: { app } },
    ...others,
  }
}
function requireAffinity(...terms: object[]) {
  return { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } } } as object
}
function requireAntiAffinity(...terms: object[]) {
  return { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } } } as object
}
function makeRunningPod(name: string, nodeName: string, app = name, spec: object = {}, namespace?: string) {
  return makePod(name, { nodeName, ...spec }, { labels: { app }, namespace })
}
const db = makeRunningPod('db', 'a')

const unwanted = `InterPodAffinity U: node(s) didn't match pod anti-affinity rules`
const refused = `InterPodAffinity U: node(s) didn't satisfy existing pods anti-affinity rules`
const notNear = `InterPodAffinity UU: node(s) didn't match pod affinity rules`

describe('interPodAffinity filter', () => {
  const runFilter = (
    spec: object,
    pods: object[] = [db],
    others: object = {},
    metadata: object = { labels: { app: 'web' } },
  ) => getFilterResults(scheduleOn(makePod('p', spec, metadata), { nodes, pods: pods as never, ...others }))

  it('accepts nodes in the same topology domain as a matching pod', () => {
    expect(runFilter(requireAffinity(makeTerm('db')))).toEqual({ a: 'ok', b: 'ok', c: notNear, d: notNear })
    expect(runFilter(requireAffinity(makeTerm('db', { topologyKey: 'kubernetes.io/hostname' })))).toEqual({
      a: 'ok',
      b: notNear,
      c: notNear,
      d: notNear,
    })
  })

  it('requires one pod to match all terms, and the node to have every key', () => {
    expect(runFilter(requireAffinity(makeTerm('db'), makeTerm('cache')), [db, makeRunningPod('cache', 'a')]).a).toBe(
      notNear,
    )
    const both = { labelSelector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['db', 'cache'] }] } }
    expect(runFilter(requireAffinity(makeTerm('db'), makeTerm('', both)), [db, makeRunningPod('cache', 'a')])).toEqual({
      a: 'ok',
      b: 'ok',
      c: notNear,
      d: notNear,
    })
    expect(runFilter(requireAffinity(makeTerm('db'), makeTerm('db', { topologyKey: 'rack' }))).a).toBe(notNear)
  })

  it('accepts the first pod of a group that matches its own terms', () => {
    expect(runFilter(requireAffinity(makeTerm('web')))).toEqual({ a: 'ok', b: 'ok', c: 'ok', d: notNear })
    expect(runFilter(requireAffinity(makeTerm('web')), [makeRunningPod('web', 'a')])).toEqual({
      a: 'ok',
      b: 'ok',
      c: notNear,
      d: notNear,
    })
    expect(runFilter(requireAffinity(makeTerm('web'), makeTerm('db')))).toEqual({
      a: notNear,
      b: notNear,
      c: notNear,
      d: notNear,
    })
    // A pod on a node without the key is in no domain and doesn't count.
    expect(runFilter(requireAffinity(makeTerm('web')), [makeRunningPod('web', 'd')])).toEqual({
      a: 'ok',
      b: 'ok',
      c: 'ok',
      d: notNear,
    })
  })

  it('applies each anti-affinity term separately', () => {
    expect(runFilter(requireAntiAffinity(makeTerm('db')))).toEqual({ a: unwanted, b: unwanted, c: 'ok', d: 'ok' })
    expect(
      runFilter(requireAntiAffinity(makeTerm('db'), makeTerm('cache')), [db, makeRunningPod('cache', 'c')]),
    ).toEqual({
      a: unwanted,
      b: unwanted,
      c: unwanted,
      d: 'ok',
    })
    expect(runFilter(requireAntiAffinity(makeTerm('cache')))).toEqual({ a: 'ok', b: 'ok', c: 'ok', d: 'ok' })
  })

  it('respects the anti-affinity of existing pods', () => {
    expect(runFilter({}, [makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('web')))])).toEqual({
      a: refused,
      b: refused,
      c: 'ok',
      d: 'ok',
    })
    expect(runFilter({}, [makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('other')))]).a).toBe('ok')
    expect(runFilter({}, [makeRunningPod('db', 'd', 'db', requireAntiAffinity(makeTerm('web')))])).toEqual({
      a: 'ok',
      b: 'ok',
      c: 'ok',
      d: 'ok',
    })
    expect(
      runFilter({}, [
        makeRunningPod(
          'db',
          'a',
          'db',
          requireAntiAffinity(makeTerm('web', { topologyKey: 'kubernetes.io/hostname' })),
        ),
      ]),
    ).toEqual({ a: refused, b: 'ok', c: 'ok', d: 'ok' })
  })

  it('reports the unresolvable reason first', () => {
    const both = {
      affinity: {
        podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [makeTerm('cache')] },
        podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [makeTerm('db')] },
      },
    }
    expect(runFilter(both).a).toBe(notNear)
    expect(
      runFilter(requireAntiAffinity(makeTerm('db')), [
        makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('web'))),
      ]).a,
    ).toBe(unwanted)
  })

  describe('with namespaces', () => {
    const elsewhere = makeRunningPod('db', 'a', 'db', {}, 'prod')
    const namespaces = [
      { metadata: { name: 'prod', labels: { env: 'prod' } } },
      { metadata: { name: 'default', labels: { env: 'dev' } } },
    ]
    const inProd = { namespaceSelector: { matchLabels: { env: 'prod' } } }

    it('defaults to the namespace of the pod', () => {
      expect(runFilter(requireAffinity(makeTerm('db')), [elsewhere]).a).toBe(notNear)
      expect(runFilter(requireAffinity(makeTerm('db', { namespaces: ['prod'] })), [elsewhere]).a).toBe('ok')
      expect(runFilter(requireAffinity(makeTerm('db', { namespaces: ['prod'] }))).a).toBe(notNear)
      expect(runFilter(requireAffinity(makeTerm('db', { namespaces: [] }))).a).toBe('ok')
    })

    it('selects existing namespaces, or all with {}', () => {
      expect(runFilter(requireAffinity(makeTerm('db', inProd)), [elsewhere], { namespaces }).a).toBe('ok')
      expect(runFilter(requireAffinity(makeTerm('db', inProd)), [elsewhere]).a).toBe(notNear)
      expect(runFilter(requireAffinity(makeTerm('db', inProd)), [db], { namespaces }).a).toBe(notNear)
      expect(runFilter(requireAffinity(makeTerm('db', { namespaceSelector: {} })), [elsewhere]).a).toBe('ok')
      expect(
        runFilter(requireAffinity(makeTerm('db', { ...inProd, namespaces: ['default'] })), [db], { namespaces }).a,
      ).toBe('ok')
      expect(runFilter(requireAntiAffinity(makeTerm('db', inProd)), [elsewhere], { namespaces }).a).toBe(unwanted)
    })

    it('matches the terms of existing pods against the labels of the incoming namespace', () => {
      const inDev = { namespaceSelector: { matchLabels: { env: 'dev' } } }
      expect(
        runFilter({}, [makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('web', inDev)), 'prod')], {
          namespaces,
        }).a,
      ).toBe(refused)
      expect(
        runFilter({}, [makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('web', inProd)), 'prod')], {
          namespaces,
        }).a,
      ).toBe('ok')
      expect(
        runFilter({}, [makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('web', inDev)), 'prod')]).a,
      ).toBe('ok')
      expect(
        runFilter({}, [makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('web')), 'prod')], { namespaces })
          .a,
      ).toBe('ok')
    })
  })

  it('is skipped when no term applies', () => {
    const isSkipped = (spec: object, pods: object[]) =>
      scheduleOn(makePod('p', spec, { labels: { app: 'web' } }), {
        nodes,
        pods: pods as never,
      }).preFilter.skipped.includes('InterPodAffinity')
    expect(isSkipped({}, [db])).toBe(true)
    expect(isSkipped({}, [makeRunningPod('db', 'a', 'db', requireAffinity(makeTerm('web')))])).toBe(true)
    expect(isSkipped({}, [makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('other')))])).toBe(true)
    expect(isSkipped({}, [makeRunningPod('db', 'a', 'db', requireAntiAffinity(makeTerm('web')))])).toBe(false)
    expect(isSkipped(requireAffinity(makeTerm('web')), [])).toBe(false)
    expect(isSkipped(requireAntiAffinity(makeTerm('web')), [])).toBe(false)
  })
})

describe('interPodAffinity score', () => {
  const prefer = (kind: 'podAffinity' | 'podAntiAffinity', weight: number, podAffinityTerm: object) =>
    ({
      affinity: { [kind]: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight, podAffinityTerm }] } },
    }) as object
  const runScheduler = (spec: object, pods: object[], profile?: object, others: object = {}) =>
    scheduleOn(makePod('p', spec, { labels: { app: 'web' } }), { nodes, pods: pods as never, ...others }, profile)
  const getRawScores = (spec: object, pods: object[], profile?: object, others?: object) =>
    getPluginScores(runScheduler(spec, pods, profile, others), 'InterPodAffinity')

  it('sums the preferred terms of the incoming pod', () => {
    expect(getRawScores(prefer('podAffinity', 10, makeTerm('db')), [db, makeRunningPod('db2', 'b', 'db')])).toEqual({
      a: 20,
      b: 20,
      c: 0,
      d: 0,
    })
    expect(getRawScores(prefer('podAntiAffinity', 10, makeTerm('db')), [db])).toEqual({ a: -10, b: -10, c: 0, d: 0 })
    expect(
      getRawScores(
        prefer('podAffinity', 10, makeTerm('db', { namespaceSelector: { matchLabels: { env: 'prod' } } })),
        [makeRunningPod('db', 'a', 'db', {}, 'prod')],
        undefined,
        { namespaces: [{ metadata: { name: 'prod', labels: { env: 'prod' } } }] },
      ),
    ).toEqual({ a: 10, b: 10, c: 0, d: 0 })
  })

  it('sums the terms of existing pods', () => {
    expect(getRawScores({}, [makeRunningPod('db', 'a', 'db', prefer('podAffinity', 7, makeTerm('web')))])).toEqual({
      a: 7,
      b: 7,
      c: 0,
      d: 0,
    })
    expect(getRawScores({}, [makeRunningPod('db', 'a', 'db', prefer('podAntiAffinity', 7, makeTerm('web')))])).toEqual({
      a: -7,
      b: -7,
      c: 0,
      d: 0,
    })
    expect(getRawScores({}, [makeRunningPod('db', 'a', 'db', requireAffinity(makeTerm('web')))])).toEqual({
      a: 1,
      b: 1,
      c: 0,
      d: 0,
    })
    const selecting = { namespaceSelector: { matchLabels: { env: 'dev' } } }
    const namespaces = [{ metadata: { name: 'default', labels: { env: 'dev' } } }]
    expect(
      getRawScores(
        {},
        [makeRunningPod('db', 'a', 'db', prefer('podAffinity', 7, makeTerm('web', selecting)), 'prod')],
        undefined,
        {
          namespaces,
        },
      ),
    ).toEqual({ a: 7, b: 7, c: 0, d: 0 })
  })

  it('sums over topology keys', () => {
    const terms = {
      affinity: {
        podAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution: [
            { weight: 10, podAffinityTerm: makeTerm('db') },
            { weight: 5, podAffinityTerm: makeTerm('db', { topologyKey: 'kubernetes.io/hostname' }) },
          ],
        },
      },
    }
    expect(getRawScores(terms, [db])).toEqual({ a: 15, b: 10, c: 0, d: 0 })
  })

  it('normalizes between the minimum and the maximum', () => {
    const pods = [
      db,
      makeRunningPod('db2', 'c', 'db'),
      makeRunningPod('cache', 'c', 'cache', prefer('podAntiAffinity', 15, makeTerm('web'))),
    ]
    const both = runScheduler(prefer('podAffinity', 10, makeTerm('db')), pods)
    expect(getPluginScores(both, 'InterPodAffinity')).toEqual({ a: 10, b: 10, c: -5, d: 0 })
    expect(getPluginScores(both, 'InterPodAffinity', 'normalized')).toEqual({ a: 100, b: 100, c: 0, d: 33 })
    expect(getPluginScores(both, 'InterPodAffinity', 'weighted')).toEqual({ a: 200, b: 200, c: 0, d: 66 })
  })

  it('gives 0 when all scores are equal', () => {
    const everywhere = [db, makeRunningPod('db2', 'c', 'db')]
    const only = scheduleOn(makePod('p', prefer('podAffinity', 10, makeTerm('db'))), {
      nodes: nodes.slice(0, 3),
      pods: everywhere,
    })
    expect(getPluginScores(only, 'InterPodAffinity')).toEqual({ a: 10, b: 10, c: 10 })
    expect(getPluginScores(only, 'InterPodAffinity', 'normalized')).toEqual({ a: 0, b: 0, c: 0 })
  })

  it('is skipped when no term matches', () => {
    const isSkipped = (spec: object, pods: object[], profile?: object) =>
      runScheduler(spec, pods, profile).preScoreSkipped.includes('InterPodAffinity')
    expect(isSkipped({}, [db])).toBe(true)
    expect(isSkipped(prefer('podAffinity', 10, makeTerm('cache')), [db])).toBe(true)
    expect(isSkipped(prefer('podAffinity', 10, makeTerm('db')), [makeRunningPod('db', 'd')])).toBe(true)
    expect(isSkipped(prefer('podAffinity', 10, makeTerm('db')), [db])).toBe(false)
    // Terms that cancel out still count as matches.
    expect(
      isSkipped({}, [
        makeRunningPod('x', 'a', 'x', prefer('podAffinity', 5, makeTerm('web'))),
        makeRunningPod('y', 'a', 'y', prefer('podAntiAffinity', 5, makeTerm('web'))),
      ]),
    ).toBe(false)
  })

  it('applies hardPodAffinityWeight and ignorePreferredTermsOfExistingPods', () => {
    const makeProfile = (args: object) => ({ pluginConfig: [{ name: 'InterPodAffinity', args }] })
    const wishing = [makeRunningPod('db', 'a', 'db', requireAffinity(makeTerm('web')))]
    expect(getRawScores({}, wishing, makeProfile({ hardPodAffinityWeight: 50 })).a).toBe(50)
    expect(runScheduler({}, wishing, makeProfile({ hardPodAffinityWeight: 0 })).preScoreSkipped).toContain(
      'InterPodAffinity',
    )
    const ignoring = makeProfile({ ignorePreferredTermsOfExistingPods: true })
    expect(runScheduler({}, wishing, ignoring).preScoreSkipped).toContain('InterPodAffinity')
    expect(getRawScores(prefer('podAffinity', 10, makeTerm('db')), wishing, ignoring).a).toBe(11)
    expect(getRawScores(prefer('podAntiAffinity', 10, makeTerm('db')), wishing, ignoring).a).toBe(-9)
  })
})

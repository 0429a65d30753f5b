/** Says in a caption why the filters ruled nodes out. */
import type { CandidateNode, Phrase, Text } from '#scenes/frames'
import type { DecisionChart } from './describe-decision.ts'
import type { RejectionCause } from './scheduler-filters.ts'
import { getCaptionName } from './label-pods.ts'
import { findRejectionCause, getUncutName, MISSING_CLAIM, stripPrefix, UNBOUND_CLAIM } from './scheduler-filters.ts'

interface RejectedGroup {
  cause: RejectionCause
  nodes: CandidateNode[]
}

type SubjectForm = 'single' | 'pair' | 'every' | 'counted' | 'number'

/** Nodes are counted instead of named if their names take more characters in all. */
const MAX_NAMES_LENGTH = 26

/** Returns a caption's parameters. Causes beyond `maxClauses` share the last clause. */
export function explainRejections(chart: DecisionChart, maxClauses: number): { outcome: string; reasons: Text } {
  const groups = groupByCause(chart)
  if (groups.length === 0) return { outcome: '', reasons: '' }
  if (groups[0]!.cause.id === UNBOUND_CLAIM) return { outcome: 'explained', reasons: createPhrase('unbound-claim', {}) }
  if (groups[0]!.cause.id === MISSING_CLAIM) return { outcome: 'explained', reasons: createPhrase('missing-claim', {}) }

  const explained = groups.length > maxClauses ? groups.slice(0, maxClauses - 1) : groups
  const namesLength = explained
    .flatMap(({ nodes }) => (nodes.length > 2 ? [] : nodes))
    .map(getUncutName)
    .join('').length
  const forms = explained.map(({ nodes }) => getSubjectForm(chart, nodes, namesLength <= MAX_NAMES_LENGTH))

  // Only the first count needs the word "nodes".
  const clauses = explained.map((group, index) =>
    explainGroup(group, forms[index] === 'counted' && forms.indexOf('counted') < index ? 'number' : forms[index]!),
  )

  const count = groups.slice(explained.length).flatMap(({ nodes }) => nodes).length
  if (count > 0) clauses.push(createPhrase('other-filters', { count }))

  return { outcome: 'explained', reasons: joinClauses(clauses) }
}

/** Like `explainRejections`, and says which taints the pod tolerates, if there is room. */
export function explainVerdicts(chart: DecisionChart, maxClauses: number): { outcome: string; reasons: Text } {
  const rejections = explainRejections(chart, maxClauses)
  const tolerated = chart.nodes.filter(({ score, taint }) => score && taint?.outcome === 'tolerated')
  if (tolerated.length === 0 || groupByCause(chart).length >= maxClauses) return rejections

  const form = getSubjectForm(chart, tolerated, tolerated.length === 1)
  const rest = createPhrase('tolerates', {
    pod: getCaptionName(chart.pod.name),
    form,
    node: getUncutName(tolerated[0]!),
    count: tolerated.length,
  })
  return {
    outcome: 'explained',
    reasons: createPhrase('list', { first: rejections.reasons || createPhrase('none', {}), rest }),
  }
}

function createPhrase(key: string, params: Phrase['params']): Phrase {
  return { key: `scene.rejection.${key}`, params }
}

/** The most frequent cause comes first. */
function groupByCause(chart: DecisionChart): RejectedGroup[] {
  const groups = new Map<string, RejectedGroup>()

  for (const node of chart.nodes) {
    const cause = findRejectionCause(chart, node)
    if (cause) groups.set(cause.id, { cause, nodes: [...(groups.get(cause.id)?.nodes ?? []), node] })
  }

  return [...groups.values()].sort((a, b) => b.nodes.length - a.nodes.length)
}

function getSubjectForm(chart: DecisionChart, nodes: readonly CandidateNode[], isNamed: boolean): SubjectForm {
  if (nodes.length > 1 && nodes.length === chart.nodes.length) return 'every'
  if (!isNamed || nodes.length > 2 || nodes.some(node => node.isHidden)) return 'counted'
  return nodes.length === 1 ? 'single' : 'pair'
}

function explainGroup({ cause, nodes }: RejectedGroup, form: SubjectForm): Phrase {
  const { plugin, resource, rule, lacksDomain } = cause
  const [first = '', second = ''] = nodes.map(getUncutName)

  return createPhrase('clause', {
    cause: lacksDomain ? 'noDomain' : (rule?.kind ?? plugin),
    subject: createPhrase('subject', { form, count: nodes.length, first, second }),
    count: form === 'every' ? 1 : nodes.length,
    resource: stripPrefix(resource ?? '').replace('ephemeral-', ''),
    selector: rule?.selector ?? '',
    topology: stripPrefix(rule?.topologyKey ?? 'node'),
    maxSkew: rule?.maxSkew ?? 0,
  })
}

function joinClauses([first, ...others]: readonly Phrase[]): Phrase {
  if (others.length === 0) return first!
  return createPhrase('list', { first: first!, rest: joinClauses(others) })
}

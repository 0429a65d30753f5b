/** Says in a caption what a preferred anti-affinity did, which its plugin's name doesn't. */
import type { CandidateNode, Phrase } from '#scenes/frames'
import type { DecisionChart } from './describe-decision.ts'
import { stripPrefix } from './scheduler-filters.ts'
import { countMatches } from './scheduler-plugins.ts'

const RE_ONE_LABEL = /^[\w./-]+=([\w.-]+)$/
const RE_VOWEL = /^[aeio]/i

/** Returns "a web pod" or similar, if the node has more pods to avoid than `other`, or than none. */
export function describeAvoidedPods(
  { podRules = [] }: DecisionChart,
  node: CandidateNode,
  other?: CandidateNode,
): Phrase | undefined {
  const ruleIndex = podRules.findIndex(
    ({ kind, isRequired }, index) =>
      kind === 'podAntiAffinity' && !isRequired && countMatches(node, index) > countMatches(other, index),
  )
  if (ruleIndex < 0) return undefined

  const { selector, topologyKey = 'node' } = podRules[ruleIndex]!
  const app = RE_ONE_LABEL.exec(selector)?.[1] ?? ''
  const initial = RE_VOWEL.test(app) ? 'vowel' : 'consonant'

  return {
    key: 'scene.chart.avoided-pods',
    params: {
      app,
      form: app ? initial : 'unnamed',
      count: countMatches(node, ruleIndex),
      topology: stripPrefix(topologyKey),
    },
  }
}

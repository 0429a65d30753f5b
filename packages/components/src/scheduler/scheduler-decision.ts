import type { SchedulingInput } from './input/scheduling-input.ts'
import type { Step } from './script/explain-decision.ts'
import type { RecordedPod } from './script/record-scheduling.ts'
import { defineScene } from '#scene'
import { isLabInput } from '#scenes/slide'
import { readSchedulingInput } from './input/scheduling-input.ts'
import { explainFirstPod, explainFurtherReplicas } from './script/explain-decision.ts'
import { getCaptionName } from './script/label-pods.ts'
import { recordScheduling } from './script/record-scheduling.ts'
import { getCurrentStage } from './script/scheduler-plugins.ts'
import { addThirdReplica, isTalkInput, tellTalkStory } from './script/talk-story.ts'

const INTER_POD_FILTERS = ['InterPodAffinity', 'PodTopologySpread']

/** The captions select their wording by these, but only some steps set them. */
const DEFAULT_PARAMS = { resource: 'cpu', outcome: '', story: '' }

/** How the scheduler places a pod: filter, score, bind. Every verdict and number comes from the simulated scheduler. */
export default defineScene<SchedulingInput>({
  name: 'scheduler-decision',
  // A getter, so that an error in the snippets doesn't break a slide that has its own input.
  get example() {
    return readSchedulingInput({})
  },
  read: readSchedulingInput,
  loadVariant: async input =>
    isLabInput('scheduler-decision', input) ? (await import('./lab/scheduler-lab.ts')).default : undefined,

  script(input, show, warn) {
    const isBrief = !(input.points ?? input.hasCaptions)
    const isTalk = isBrief && !input.hasCaptions && isTalkInput(input)
    const [first, ...recorded] = recordScheduling(isTalk ? addThirdReplica(input) : input, warn)
    const others = recorded.slice(0, input.replicaNames.length - 1)

    const firstSteps = explainFirstPod(first!, input.points, isBrief, !input.isExample)
    const isShortForm = input.kind === 'short'
    const general = [...firstSteps, ...explainFurtherReplicas(selectReplicas(others, firstSteps, isShortForm), isBrief)]
    const steps = isTalk ? tellTalkStory(general, recorded[1]) : general

    // A pod's last step has the reasons too, so it is enough for the PDF. The example tells them one by one.
    const decisions = steps.slice(firstSteps.length - 1)
    const printed = input.isExample ? steps : decisions
    const still = decisions.at(isShortForm ? 0 : -1)

    for (const step of steps) {
      const { caption, params, chart, snapshot } = step
      show(
        caption,
        { ...DEFAULT_PARAMS, pod: getCaptionName(chart.pod.name), detail: isBrief ? 'brief' : 'points', ...params },
        {
          ...(getCurrentStage(chart) === 'bind' ? snapshot : omitMessages(snapshot)),
          actors: [{ id: 'kube-scheduler', state: 'works' }],
          nodes: chart.nodes.map(({ name, cpu }) => ({ id: name, capacity: { cpu } })),
          chart,
          ...(printed.includes(step) && { isPrinted: true }),
          ...(step === still && { isStill: true }),
        },
      )
    }
  },
})

/** The picture has an arrow only for the binding, so other steps have no message and no writer. */
function omitMessages(snapshot: Step['snapshot']): Step['snapshot'] {
  return { ...snapshot, messages: [], cards: snapshot.cards?.map(card => ({ ...card, by: undefined })) }
}

/** The example has a second replica only to show how the first one changed the totals, or keeps it off a node. */
function selectReplicas(replicas: RecordedPod[], firstSteps: readonly Step[], isShortForm: boolean): RecordedPod[] {
  const { stage, target } = firstSteps.at(-1)!.chart
  if (stage === 'unschedulable' && !target) return []
  if (!isShortForm) return replicas

  const showsTotals = firstSteps.some(({ chart }) => chart.stage === 'total')
  return replicas.filter(replica => isKeptApart(replica) || (showsTotals && !replica.decision.scoringSkipped))
}

function isKeptApart({ decision }: RecordedPod): boolean {
  return decision.nodes.some(({ firstFailure }) => firstFailure && INTER_POD_FILTERS.includes(firstFailure.plugin))
}

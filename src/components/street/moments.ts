import type { ActorName } from '../symbols/symbols.ts'

/** What the street is seen for: the question of the talk, its answer, or the morning after. */
export type StreetView = 'question' | 'answer' | 'morning'

/** A pod in its machine: it runs, is new there, was lost with its machine, or is only remembered. */
export interface StreetPod { letter: string, state: 'runs' | 'new' | 'lost' | 'gone' }

/** One step: what the clock says, what stands in the four machines, and how many of the seven windows are lit. */
export interface Moment {
  clock: string
  /** Times that the clock runs through on its way there. */
  passing?: string[]
  pods: [StreetPod?, StreetPod?, StreetPod?, StreetPod?]
  /** Whether the second machine has no power. */
  isOff?: boolean
  lit?: number
  isDawn?: boolean
}

const pod = (letter: string, state: StreetPod['state'] = 'runs'): StreetPod => ({ letter, state })
function mended(letter: string): Moment {
  return {
    clock: '3:13',
    pods: [pod('A'), undefined, pod('C'), pod(letter, 'new')],
    isOff: true,
  }
}

/**
 * Who lives behind the seven windows, in the order in which they got up, with the second at which they did:
 * as a real cluster played it.
 */
export const neighbours: { actor: ActorName, at: string }[] = [
  { actor: 'kube-controller-manager', at: '3:07:50' },
  { actor: 'kube-controller-manager', at: '3:07:50' },
  { actor: 'kube-proxy', at: '3:07:50' },
  { actor: 'kube-controller-manager', at: '3:12:50' },
  { actor: 'kube-controller-manager', at: '3:12:50' },
  { actor: 'kube-scheduler', at: '3:12:50' },
  { actor: 'kubelet', at: '3:12:51' },
]

export const moments: Record<StreetView, Moment[]> = {
  question: [
    { clock: '3:06', pods: [pod('A'), pod('B'), pod('C')] },
    { clock: '3:07', pods: [pod('A'), pod('B', 'lost'), pod('C')], isOff: true },
    { ...mended('?'), passing: ['3:07', '3:08', '3:09', '3:10', '3:11', '3:12'] },
  ],
  answer: [
    ...Array.from({ length: neighbours.length + 1 }, (_, lit) => ({ ...mended('N'), lit })),
    { clock: '7:00', pods: [pod('A'), undefined, pod('C'), pod('N')], isDawn: true },
  ],
  morning: [
    { clock: '8:00', pods: [pod('A'), undefined, pod('C'), pod('N')] },
    { clock: '8:00', pods: [pod('A'), pod('B', 'gone'), pod('C'), pod('N')] },
  ],
}

import type { Pod } from '#kubernetes/scenes'
import {
  clusterHandlers,
  createFromManifest,
  defineScene,
  getPodLetter,
  getShortName,
  joinNode,
  kubectl,
  listObjects,
  noInput,
  pass,
  readManifests,
  runUntil,
  withVerb,
} from '#kubernetes/scenes'
import { LATE_POD, mergeSnapshots, overfillCluster, scheduler, startCapacityStory } from './helpers/full-cluster.ts'

const urgent = 'Pod/urgent'

const priorityClass = `
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: urgent }
value: 1000
`
const urgentPod = `
apiVersion: v1
kind: Pod
metadata: { name: urgent }
spec:
  priorityClassName: urgent
  containers:
  - name: nginx
    image: nginx
    resources: { requests: { cpu: 4, memory: 1Gi } }
`

/** A high-priority pod fits on no node, and preempts another. */
export default defineScene<null>({
  name: 'preemption',
  example: null,
  read: noInput,

  script(_, show) {
    const { cluster } = overfillCluster()
    joinNode(cluster, { capacity: { cpu: '8', memory: '16Gi', pods: '110' } })
    pass(cluster, 120_000)
    createFromManifest(cluster, priorityClass)
    const { step, drawn: all } = startCapacityStory(cluster, ['kubectl', 'replicaset-controller', scheduler])
    /** Shows only pods, since the Deployment is irrelevant here. */
    const drawn: typeof all = (...args) => {
      const content = all(...args)
      return { ...content, cards: content.cards!.filter(({ kind }) => kind === 'Pod') }
    }

    kubectl(cluster, { method: 'POST', path: '/api/v1/namespaces/default/pods', body: readManifests(urgentPod)[0] })
    show('urgent', {}, drawn(step([withVerb('creates', `kubectl writes ${urgent}`)]), [urgent]))

    // The scheduler chooses the victim.
    const findVictim = () => listObjects<Pod>(cluster, 'pods').find(({ metadata }) => metadata.deletionTimestamp)
    runUntil(cluster, clusterHandlers, () => findVictim() !== undefined)
    const pod = getShortName(findVictim()!)
    const victim = `Pod/${pod}`
    const deletes = step([`${urgent} notifies ${scheduler}`, withVerb('deletes', `${scheduler} writes ${victim}`)])
    show(
      'victim',
      { pod: getPodLetter(pod) },
      drawn(mergeSnapshots(deletes, step([`${scheduler} writes ${urgent}`])), [victim, urgent]),
    )

    const replaced = `Pod/${LATE_POD}`
    show(
      'leaves',
      { pod: getPodLetter(pod), next: getPodLetter(LATE_POD) },
      drawn(
        mergeSnapshots(
          step([[`${victim} notifies node-5`, { word: '' }]]),
          step([
            `${victim} notifies replicaset-controller`,
            withVerb('creates', `replicaset-controller writes ${replaced}`),
          ]),
        ),
        [replaced, victim, urgent],
      ),
    )
    show(
      'takes',
      { pod: getPodLetter(pod), next: getPodLetter(LATE_POD) },
      drawn(
        step(
          [
            [`node-5 writes ${victim}`, { word: '' }],
            `${victim} notifies ${scheduler}`,
            withVerb('binds', `${scheduler} writes ${urgent}`),
          ],
          { [victim]: undefined, [urgent]: 'node-5' },
        ),
        [replaced, victim, urgent],
      ),
    )
  },
})

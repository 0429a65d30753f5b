import type { Card, Id, ScriptLine, Snapshot } from '#kubernetes/scenes'
import {
  clusterHandlers,
  createFieldText,
  defineScene,
  getPodLetter,
  noInput,
  runUntil,
  SHOP_POD_SUFFIXES,
  withVerb,
} from '#kubernetes/scenes'
import { createScaleLine, getReplicaSetId, shop, startRolloutStory } from './helpers/rollout-story.ts'
import { createShopCluster, NEW_HASH, OLD_HASH, setImage } from './helpers/shop-cluster.ts'

const [firstOld, , lastOld, first, second, third] = SHOP_POD_SUFFIXES as [
  string,
  string,
  string,
  string,
  string,
  string,
]
const formatReplicas = (count: number) => createFieldText('wants', { count })

/** A successful rolling update: an old pod is removed only after a new one is ready. */
export default defineScene<null>({
  name: 'rolling-update',
  example: null,
  read: noInput,
  printedSteps: ['wish', 'second', 'asked', 'less', 'last'],

  script(_, show) {
    const cluster = createShopCluster()
    const { step, drawn } = startRolloutStory(cluster, [OLD_HASH, NEW_HASH])
    const createReadyLine = (name: string): ScriptLine => [
      `${getReplicaSetId(NEW_HASH)} notifies deployment-controller`,
      { word: { key: 'scene.verb.ready', params: { name: getPodLetter(name) } } },
    ]
    const updateCard = (moment: Snapshot, id: Id, change: (card: Card) => Partial<Card>): Snapshot => ({
      ...moment,
      cards: moment.cards.map(card => (card.id === id ? { ...card, ...change(card) } : card)),
    })
    /** The kubelet's readiness probe, which goes through the runtime. */
    const findProbe = () =>
      cluster.trace.find(({ kind, summary }) => kind === 'Probe' && String(summary.pod).endsWith(first))

    setImage(cluster, 'nginx:1.27')
    show('wish', {}, drawn(step([withVerb('updates', `kubectl writes ${shop}`)])))
    const doubled = drawn(
      step([
        `${shop} notifies deployment-controller`,
        withVerb('creates', `deployment-controller writes ${getReplicaSetId(NEW_HASH)}`),
        createScaleLine(NEW_HASH, first, 'more'),
      ]),
    )
    show(
      'second',
      {},
      updateCard(doubled, getReplicaSetId(OLD_HASH), ({ also }) => ({ also: { ...also!, differs: true } })),
    )
    runUntil(cluster, clusterHandlers, () => findProbe() !== undefined)
    show(
      'asked',
      { pod: getPodLetter(first) },
      {
        ...drawn(step([])),
        messages: [{ id: `m${findProbe()!.id}`, kind: 'asks', from: 'kubelet', to: first, word: { key: 'page' } }],
      },
    )
    show(
      'less',
      { pod: getPodLetter(first) },
      drawn(
        step(
          [
            createReadyLine(first),
            `deployment-controller writes ${getReplicaSetId(OLD_HASH)}`,
            createScaleLine(OLD_HASH, firstOld, 'less'),
          ],
          {
            [getReplicaSetId(OLD_HASH)]: formatReplicas(2),
          },
        ),
      ),
    )
    show(
      'more',
      {},
      drawn(
        step(
          [
            `${getReplicaSetId(OLD_HASH)} notifies deployment-controller`,
            `deployment-controller writes ${getReplicaSetId(NEW_HASH)}`,
            createScaleLine(NEW_HASH, second, 'more'),
          ],
          { [getReplicaSetId(NEW_HASH)]: formatReplicas(2) },
        ),
      ),
    )
    const last = drawn(
      step(
        [
          createReadyLine(third),
          `deployment-controller writes ${getReplicaSetId(OLD_HASH)}`,
          createScaleLine(OLD_HASH, lastOld, 'less'),
        ],
        {
          [getReplicaSetId(OLD_HASH)]: formatReplicas(0),
          [getReplicaSetId(NEW_HASH)]: formatReplicas(3),
        },
      ),
    )
    show('last', {}, last)
  },
})

import type { Pod } from '#kubernetes/scenes'
import {
  clusterHandlers,
  createFieldText,
  defineScene,
  getPodLetter,
  listObjects,
  noInput,
  runUntil,
  SHOP_POD_SUFFIXES,
} from '#kubernetes/scenes'
import { createScaleLine, getImageError, getReplicaSetId, shop, startRolloutStory } from './helpers/rollout-story.ts'
import { BAD_HASH, createUpdatedShopCluster, MISSING_IMAGE, NEW_HASH, setImage } from './helpers/shop-cluster.ts'

const broken = SHOP_POD_SUFFIXES.at(-1)!

/** A failed rollout and its rollback. The serving pods are never touched. */
export default defineScene<null>({
  name: 'bad-rollout',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = createUpdatedShopCluster()
    const { step, drawn } = startRolloutStory(cluster, [NEW_HASH, BAD_HASH])

    setImage(cluster, MISSING_IMAGE)
    show('bad', {}, drawn(step([`kubectl writes ${shop}`])))
    const stuck = step([
      `${shop} notifies deployment-controller`,
      `deployment-controller writes ${getReplicaSetId(BAD_HASH)}`,
      createScaleLine(BAD_HASH, broken, 'more'),
    ])
    runUntil(cluster, clusterHandlers, () =>
      listObjects<Pod>(cluster, 'pods').some(each => getImageError(each) === 'ImagePullBackOff'),
    )
    show('stuck', { pod: getPodLetter(broken) }, drawn(stuck))
    setImage(cluster, 'nginx:1.27')
    show('undo', {}, drawn(step([`kubectl writes ${shop}`])))
    show(
      'undone',
      { pod: getPodLetter(broken) },
      drawn(
        step(
          [
            `${shop} notifies deployment-controller`,
            `deployment-controller writes ${getReplicaSetId(BAD_HASH)}`,
            createScaleLine(BAD_HASH, broken, 'less'),
          ],
          { [getReplicaSetId(BAD_HASH)]: createFieldText('wants', { count: 0 }) },
        ),
      ),
    )
  },
})

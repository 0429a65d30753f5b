import type { Pod } from '#kubernetes/scenes'
import { checkpoint, defineScene, listObjects, noInput, pass } from '#kubernetes/scenes'
import { shop, startRolloutStory } from './helpers/rollout-story.ts'
import { createUpdatedShopCluster, MISSING_IMAGE, NEW_HASH, setImage } from './helpers/shop-cluster.ts'
import { tryVisit } from './helpers/visitor-requests.ts'

/**
 * Question: what do visitors see when a missing image is rolled out? Twelve requests a minute later give the answer.
 */
export default defineScene<null>({
  name: 'bad-image',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = createUpdatedShopCluster()
    const { step, drawn } = startRolloutStory(cluster, [NEW_HASH])
    setImage(cluster, MISSING_IMAGE)
    const asked = drawn(step([`kubectl writes ${shop}`]))

    const later = checkpoint(cluster)
    pass(later, 60_000)
    const seen = Array.from({ length: 12 }, () => {
      const { pod } = tryVisit(later, 'kernel/node-1', '10.0.0.11', 30080)
      return listObjects<Pod>(later, 'pods').find(({ metadata }) => pod?.endsWith(metadata.name!))?.spec.containers[0]!
        .image
    })
    const served = seen.filter(Boolean)
    show(
      'asked',
      {},
      {
        ...asked,
        figures: [],
        answer: {
          key: 'see',
          params: {
            what: !served.length
              ? 'error'
              : served.length < seen.length
                ? 'errors'
                : served.includes(MISSING_IMAGE)
                  ? 'new'
                  : 'old',
          },
        },
      },
    )
  },
})

/**
 * Recalculates a namespace's quota usage. The API server adds new objects itself during admission.
 * Models pkg/controller/resourcequota/resource_quota_controller.go
 */
import type { KubernetesObject, Pod, QuotaAmounts, ResourceQuota } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { countedResources, getQuotaUsage } from '../../apiserver/admission/quota-usage.ts'
import { getObjectKey, listFromStore } from '../../informer/store.ts'
import { isDeepEqual } from '../../json.ts'
import { addQuantities, formatQuantity, parseQuantity } from '../../quantity.ts'
import { buildUpdateRequest, getCached, listCached, send } from '../controller-interface.ts'
import { isPodFinished } from '../pod-utils.ts'

function* sync(key: string): Sync {
  const quota = yield* getCached<ResourceQuota>('resourcequotas', key)
  if (!quota || quota.metadata.deletionTimestamp) return
  const { hard = {} } = quota.spec
  const used: QuotaAmounts = {}
  for (const name of Object.keys(hard)) {
    let sum = parseQuantity('0')
    for (const resource of countedResources) {
      const objects = yield* listCached<KubernetesObject>(resource, 'namespace', quota.metadata.namespace)
      for (const object of objects.filter(each => resource !== 'pods' || !isPodFinished(each as Pod)))
        sum = addQuantities(sum, getQuotaUsage(name, resource, object) ?? parseQuantity('0'))
    }
    used[name] = formatQuantity(sum)
  }
  const status = { hard, used }
  if (!isDeepEqual(status, quota.status))
    yield* send(buildUpdateRequest('resourcequotas', { ...quota, status } as ResourceQuota, 'status'))
}

export const resourceQuotaController: Controller = {
  name: 'resourcequota-controller',
  watches: ['resourcequotas', ...countedResources],
  getKeys({ resource, key, before, object }, stores) {
    if (resource === 'resourcequotas')
      return before && object && isDeepEqual((object as ResourceQuota).spec, (before as ResourceQuota).spec)
        ? []
        : [key]
    const isFreed =
      !object || (resource === 'pods' && before && isPodFinished(object as Pod) && !isPodFinished(before as Pod))
    return isFreed
      ? listFromStore(stores('resourcequotas'), 'namespace', (object ?? before)!.metadata.namespace).map(getObjectKey)
      : []
  },
  sync,
}

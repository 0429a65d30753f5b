/**
 * Models staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go and
 * pkg/quota/v1/evaluator/core/pods.go
 */
import type { Quantity } from '../../quantity.ts'
import type { Target } from '../context.ts'
import type { CachedObject, Flow } from '../flow.ts'
import type { Doc } from '../status.ts'
import { addQuantities, compareQuantities, formatQuantity, parseQuantity } from '../../quantity.ts'
import { cachedList } from '../flow.ts'
import { resourceNamed } from '../registry/resources.ts'
import { forbidden, notModelled } from '../status.ts'
import { guaranteedUpdate } from '../storage.ts'
import { computeName, usageOf } from './quota-usage.ts'

function listed(amounts: readonly [string, Quantity][]): string {
  return amounts.map(([name, amount]) => `${name}=${formatQuantity(amount)}`).join(',')
}

/** A quota on cpu or memory obliges every container to say what it needs. */
function* expectSpecified({ type }: Target, object: Doc, quota: Doc): Flow<void> {
  const missing = Object.keys(quota.status.hard).sort().flatMap((name) => {
    const compute = computeName(name)
    const without = compute
      && (object.spec.containers as Doc[]).filter(container => !container.resources[compute.list]?.[compute.resource])
    return without?.length ? [`${name} for: ${without.map(container => container.name).join(',')}`] : []
  })
  if (missing.length) {
    throw forbidden(
      type,
      object.metadata.name,
      `failed quota: ${quota.metadata.name}: must specify ${missing.join('; ')}`,
    )
  }
}

/** What a new object uses of a quota, by the quota's names. */
function usageIn(quota: Doc, resource: string, object: Doc): [string, Quantity][] {
  return Object.keys(quota.status.hard ?? {}).sort().flatMap((name): [string, Quantity][] => {
    const used = usageOf(name, resource, object)
    return used && Object.hasOwn(quota.status.used ?? {}, name)
      ? [[name, used]]
      : used
        ? notModelled('a quota without its use')
        : []
  })
}

/**
 * Checks the namespace's quotas and counts the new object in each: in none, where one would be exceeded.
 * @throws 403 then
 */
export function* chargeQuota(target: Target, object: Doc, dryRun: boolean): Flow<void> {
  const { type, info } = target
  if (!type.namespaced || type.resource === 'resourcequotas')
    return
  const cached: CachedObject[] = yield* cachedList('resourcequotas', info.namespace)
  const quotas = cached
    .map(({ object: quota }) => ({ quota, usage: usageIn(quota, type.resource, object) }))
    .filter(({ usage }) => usage.length)
  if (type.resource === 'pods') {
    for (const { quota } of quotas)
      yield* expectSpecified(target, object, quota)
  }
  const charged = (quota: Doc, usage: [string, Quantity][]) => {
    const { hard, used } = quota.status
    const now = usage.map(([name, more]): [string, Quantity, Quantity] => [
      name,
      more,
      parseQuantity(used[name] ?? '0'),
    ])
    const exceeded = now.filter(
      ([name, more, before]) => compareQuantities(addQuantities(before, more), parseQuantity(hard[name])) > 0,
    )
    if (exceeded.length) {
      const requested = listed(exceeded.map(([name, more]) => [name, more]))
      const before = listed(exceeded.map(([name,, amount]) => [name, amount]))
      const limited = listed(exceeded.map(([name]) => [name, parseQuantity(hard[name])]))
      throw forbidden(
        type,
        object.metadata.name,
        `exceeded quota: ${quota.metadata.name}, requested: ${requested}, used: ${before}, limited: ${limited}`,
      )
    }
    return {
      ...used,
      ...Object.fromEntries(now.map(([name, more, before]) => [name, formatQuantity(addQuantities(before, more))])),
    }
  }
  quotas.forEach(({ quota, usage }) => charged(quota, usage))
  for (const { quota, usage } of quotas) {
    yield* guaranteedUpdate(resourceNamed('resourcequotas'), info.namespace, quota.metadata.name, function* (current) {
      current.status.used = charged(current, usage)
      return current
    }, dryRun)
  }
}

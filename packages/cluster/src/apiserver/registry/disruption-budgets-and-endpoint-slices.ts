/** Models pkg/registry/{policy,discovery}/…/strategy.go */
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { throwNotModelled } from '../status-errors.ts'
import { dnsSubdomain } from '../validation/names.ts'
import { isValidSelector } from '../validation/selectors-and-tolerations.ts'
import { setDefaults } from './defaults.ts'

const common = {
  version: 'v1',
  namespaced: true,
  nameRule: dnsSubdomain,
  subresources: [],
  deleteCollection: true,
} as const
function isCount(value: unknown) {
  return value === undefined || (typeof value === 'number' && value >= 0) || /^(?:\d{1,2}|100)%$/.test(String(value))
}

export const poddisruptionbudgets: ResourceType = {
  ...common,
  resource: 'poddisruptionbudgets',
  group: 'policy',
  kind: 'PodDisruptionBudget',
  shortNames: ['pdb'],
  prefix: '/registry/poddisruptionbudgets/',
  subresources: ['status'],
  getGenerationFields: ({ spec }) => spec,
  prepareForCreate(budget) {
    budget.status = { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 }
  },
  prepareForUpdate(budget, old) {
    budget.status = old.status
  },
  prepareForStatus(budget, old) {
    budget.spec = old.spec
  },
  validate({ spec: { minAvailable, maxUnavailable, selector }, status }) {
    if (
      !isCount(minAvailable) ||
      !isCount(maxUnavailable) ||
      (minAvailable === undefined) === (maxUnavailable === undefined) ||
      !isValidSelector(selector)
    ) {
      throwNotModelled('this disruption budget')
    }
    if (Object.values(status).some(value => typeof value === 'number' && value < 0))
      throwNotModelled('a negative count')
    return []
  },
}

export const endpointslices: ResourceType = {
  ...common,
  resource: 'endpointslices',
  group: 'discovery.k8s.io',
  kind: 'EndpointSlice',
  unconditionalUpdate: true,
  prefix: '/registry/endpointslices/',
  getGenerationFields: ({ endpoints, ports, addressType }) => [endpoints, ports, addressType],
  defaults({ ports }) {
    for (const port of (ports ?? []) as Unstructured[]) setDefaults(port, { name: '', protocol: 'TCP' })
  },
  validate({ addressType, endpoints }) {
    if (addressType !== 'IPv4' || (endpoints ?? []).some((each: Unstructured) => !each.addresses?.length))
      throwNotModelled('this endpoint slice')
    return []
  },
}

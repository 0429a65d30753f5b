/** Models pkg/registry/scheduling/priorityclass/strategy.go */
import type { ResourceType } from './resource-type.ts'
import { throwNotModelled } from '../status-errors.ts'
import { dnsSubdomain } from '../validation/names.ts'
import { setDefaults } from './defaults.ts'

export const priorityclasses: ResourceType = {
  version: 'v1',
  nameRule: dnsSubdomain,
  subresources: [],
  deleteCollection: true,
  resource: 'priorityclasses',
  group: 'scheduling.k8s.io',
  kind: 'PriorityClass',
  shortNames: ['pc'],
  namespaced: false,
  prefix: '/registry/priorityclasses/',
  getGenerationFields: () => '',
  defaults: object => setDefaults(object, { preemptionPolicy: 'PreemptLowerPriority' }),
  validate({ value, globalDefault, preemptionPolicy, metadata }) {
    if (
      Math.abs(value) > 1_000_000_000 ||
      globalDefault ||
      !['Never', 'PreemptLowerPriority'].includes(preemptionPolicy) ||
      metadata.name?.startsWith('system-')
    ) {
      throwNotModelled('this priority class')
    }
    return []
  },
}

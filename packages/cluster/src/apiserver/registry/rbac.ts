/** Models pkg/registry/rbac/…/strategy.go and pkg/apis/rbac/validation/validation.go */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { createInvalidValueError, createRequiredError, createUnsupportedError } from '../field-error.ts'
import { pathSegment } from '../validation/names.ts'
import { setDefaults } from './defaults.ts'

const rbacGroup = 'rbac.authorization.k8s.io'
const rbac = {
  group: rbacGroup,
  version: 'v1',
  nameRule: pathSegment,
  subresources: [],
  unconditionalUpdate: true,
  deleteCollection: true,
} as const

function validateRules({ rules }: Unstructured, namespaced: boolean): FieldError[] {
  return (rules ?? []).flatMap(
    ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Unstructured, index: number) => {
      const path = `rules[${index}]`
      const missing = verbs?.length
        ? []
        : [createRequiredError(`${path}.verbs`, 'verbs must contain at least one value')]
      if (nonResourceURLs?.length) {
        const createUrlError = (detail: string) =>
          createInvalidValueError(`${path}.nonResourceURLs`, nonResourceURLs, detail)
        return [
          ...missing,
          ...(namespaced ? [createUrlError('namespaced rules cannot apply to non-resource URLs')] : []),
          ...(apiGroups || resources || resourceNames
            ? [createUrlError('rules cannot apply to both regular resources and non-resource URLs')]
            : []),
        ]
      }
      return [
        ...missing,
        ...(apiGroups?.length
          ? []
          : [createRequiredError(`${path}.apiGroups`, 'resource rules must supply at least one api group')]),
        ...(resources?.length
          ? []
          : [createRequiredError(`${path}.resources`, 'resource rules must supply at least one resource')]),
      ]
    },
  )
}

const subjectKinds = ['ServiceAccount', 'User', 'Group']

function validateSubject(
  { kind, apiGroup = '', name, namespace }: Unstructured,
  namespaced: boolean,
  path: string,
): FieldError[] {
  const group = kind === 'ServiceAccount' ? '' : rbacGroup
  return [
    ...(name ? [] : [createRequiredError(`${path}.name`)]),
    ...(!subjectKinds.includes(kind)
      ? [createUnsupportedError(`${path}.kind`, kind, subjectKinds)]
      : apiGroup === group
        ? []
        : [createUnsupportedError(`${path}.apiGroup`, apiGroup, [group])]),
    ...(kind === 'ServiceAccount' && !namespaced && !namespace ? [createRequiredError(`${path}.namespace`)] : []),
  ]
}

function validateRoleBinding(
  { subjects = [], roleRef: { apiGroup, kind, name } }: Unstructured,
  namespaced: boolean,
  roleKinds: string[],
): FieldError[] {
  return [
    ...(apiGroup === rbacGroup ? [] : [createUnsupportedError('roleRef.apiGroup', apiGroup, [rbacGroup])]),
    ...(roleKinds.includes(kind) ? [] : [createUnsupportedError('roleRef.kind', kind, roleKinds)]),
    ...(name ? [] : [createRequiredError('roleRef.name')]),
    ...subjects.flatMap((subject: Unstructured, index: number) =>
      validateSubject(subject, namespaced, `subjects[${index}]`),
    ),
  ]
}

function setBindingDefaults({ subjects = [], roleRef }: Unstructured): void {
  roleRef.apiGroup ||= rbacGroup
  for (const subject of subjects as Unstructured[]) {
    if (subject.kind === 'User' || subject.kind === 'Group') setDefaults(subject, { apiGroup: rbacGroup })
  }
}

function defineBindingType(kind: string, namespaced: boolean, roleKinds: string[]): ResourceType {
  const resource = `${kind.toLowerCase()}s`
  return {
    ...rbac,
    resource,
    kind,
    namespaced,
    prefix: `/registry/${resource}/`,
    defaults: setBindingDefaults,
    validate: object => validateRoleBinding(object, namespaced, roleKinds),
  }
}

/** Role aggregation, which a controller does upstream, isn't modelled. */
function getAggregationWarnings({ metadata: { labels }, aggregationRule }: Unstructured): string[] {
  const into = Object.keys(labels ?? {}).find(label => label.startsWith('rbac.authorization.k8s.io/aggregate-to-'))
  return [
    ...(aggregationRule ? ['not modelled: aggregationRule: this role has only the rules that it is given'] : []),
    ...(into ? [`not modelled: ${into}: the rules stay with this role alone`] : []),
  ]
}

function defineRoleType(kind: string, namespaced: boolean): ResourceType {
  const resource = `${kind.toLowerCase()}s`
  return {
    ...rbac,
    resource,
    kind,
    namespaced,
    prefix: `/registry/${resource}/`,
    warnings: getAggregationWarnings,
    validate: object => validateRules(object, namespaced),
  }
}

export const roles = defineRoleType('Role', true)
export const clusterroles = defineRoleType('ClusterRole', false)
export const rolebindings = defineBindingType('RoleBinding', true, ['Role', 'ClusterRole'])
export const clusterrolebindings = defineBindingType('ClusterRoleBinding', false, ['ClusterRole'])

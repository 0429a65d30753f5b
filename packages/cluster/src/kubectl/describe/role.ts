import type { KubernetesObject, PolicyRule, Role, RoleBinding } from '../../objects.ts'
import { DescribeWriter, formatPairs, writeAnnotations } from './writer.ts'

/** The part of a rule that applies to one resource or URL. */
interface PolicyRow {
  verbs: string[]
  group: string
  resource: string
  name: string
  path: string
}

function expandRule({
  verbs,
  apiGroups = [],
  resources = [],
  resourceNames = [''],
  nonResourceURLs = [],
}: PolicyRule): PolicyRow[] {
  return [
    ...apiGroups.flatMap(group =>
      resources.flatMap(resource => resourceNames.map(name => ({ verbs, group, resource, name, path: '' }))),
    ),
    ...nonResourceURLs.flatMap(path => verbs.map(verb => ({ verbs: [verb], group: '', resource: '', name: '', path }))),
  ]
}

/**
 * Merges the verbs of rules for the same resource. Models
 * staging/src/k8s.io/component-helpers/auth/rbac/validation/policy_comparator.go and kubectl's pkg/util/rbac/rbac.go
 */
function compactRules(rules: readonly PolicyRule[]): PolicyRow[] {
  const rows: PolicyRow[] = []
  for (const row of rules.flatMap(expandRule)) {
    const same = row.path
      ? undefined
      : rows.find(({ group, resource, name }) => group === row.group && resource === row.resource && name === row.name)
    if (same) same.verbs = [...new Set([...same.verbs, ...row.verbs])]
    else rows.push(row)
  }
  const getSortKey = ({ verbs, group, resource, name, path }: PolicyRow) =>
    `[${verbs.join(' ')}],[${group}],[${resource}],[${name}],[${path}]`
  return rows.sort((a, b) => (getSortKey(a) < getSortKey(b) ? -1 : 1))
}

/** `deployments.apps/scale` */
function formatResource({ group, resource }: PolicyRow): string {
  const [name, ...part] = resource.split('/')
  return [`${name}${group && `.${group}`}`, ...part].join('/')
}

function writeHeader({ metadata }: KubernetesObject): DescribeWriter {
  const writer = new DescribeWriter()
    .writeLine(`Name:\t${metadata.name}`)
    .writeList('Labels', formatPairs(metadata.labels))
  writeAnnotations(writer, metadata.annotations)
  return writer
}

/** Models describeRole and describeClusterRole */
export function describeRole(role: Role): DescribeWriter {
  const writer = writeHeader(role)
    .writeLine('PolicyRule:')
    .writeLine('Resources\tNon-Resource URLs\tResource Names\tVerbs', 1)
    .writeLine('---------\t-----------------\t--------------\t-----', 1)
  for (const row of compactRules(role.rules ?? []))
    writer.writeLine(`${formatResource(row)}\t[${row.path}]\t[${row.name}]\t[${row.verbs.join(' ')}]`, 1)
  return writer
}

/** Models describeRoleBinding and describeClusterRoleBinding */
export function describeBinding(binding: RoleBinding): DescribeWriter {
  const { roleRef, subjects = [] } = binding
  const writer = writeHeader(binding)
    .writeLine('Role:')
    .writeLine(`Kind:\t${roleRef.kind}`, 1)
    .writeLine(`Name:\t${roleRef.name}`, 1)
  writer.writeLine('Subjects:').writeLine('Kind\tName\tNamespace', 1).writeLine('----\t----\t---------', 1)
  for (const { kind, name, namespace = '' } of subjects) writer.writeLine(`${kind}\t${name}\t${namespace}`, 1)
  return writer
}

/**
 * Values as validation errors print them: in the internal form of their struct, whole or as a diff.
 * Models the structs of pkg/apis/core/types.go
 */
import type { FieldType, StructSchema } from '../schema/parse-struct-definition.ts'
import type { Unstructured } from '../status-errors.ts'
import { getStruct } from '../schema/struct-registry.ts'

/** Internal structs whose fields or field order differ from the API's. */
const internalFields: Record<string, string> = {
  PodSpec:
    'volumes initContainers containers ephemeralContainers restartPolicy terminationGracePeriodSeconds ' +
    'activeDeadlineSeconds dnsPolicy nodeSelector serviceAccountName automountServiceAccountToken ' +
    'nodeName securityContext imagePullSecrets hostname subdomain setHostnameAsFQDN affinity ' +
    'schedulerName tolerations hostAliases priorityClassName priority preemptionPolicy dnsConfig ' +
    'readinessGates runtimeClassName overhead enableServiceLinks topologySpreadConstraints ' +
    'os schedulingGates resourceClaims resources hostnameOverride schedulingGroup',
  PodSecurityContext:
    'hostNetwork hostPID hostIPC shareProcessNamespace hostUsers seLinuxOptions windowsOptions ' +
    'runAsUser runAsGroup runAsNonRoot supplementalGroups supplementalGroupsPolicy fsGroup ' +
    'fsGroupChangePolicy sysctls seccompProfile appArmorProfile seLinuxChangePolicy',
  PersistentVolumeSource:
    'gcePersistentDisk awsElasticBlockStore hostPath glusterfs nfs rbd quobyte iscsi flexVolume cinder cephfs fc ' +
    'flocker azureFile vsphereVolume azureDisk photonPersistentDisk portworxVolume scaleIO local storageos csi',
}

/** Fields that are in the pod spec in the API, but in the security context internally. */
const securityContextFields = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers']

const IRREGULAR_GO_NAMES: Record<string, string> = { cephfs: 'CephFS', storageos: 'StorageOS' }

/** `dnsPolicy` is DNSPolicy in Go, `name` Name. */
function toGoName(name: string): string {
  const acronym =
    /^(?:api|dns|tcp|http|grpc|tty|os|ip|fs|nfs|iscsi|csi|rbd|gce|aws|se|fc)(?=[A-Z]|$)/.exec(name)?.[0] ?? name[0]!
  return IRREGULAR_GO_NAMES[name] ?? acronym.toUpperCase() + name.slice(acronym.length)
}

const zeros: Record<string, unknown> = { string: '', int32: 0, int64: 0, bool: false, IntOrString: 0, Quantity: '0' }

function dumpStruct(value: Unstructured, struct: StructSchema): Unstructured {
  const names = internalFields[struct.name]?.split(' ') ?? struct.fields.map(field => field.name)
  return Object.fromEntries(
    names.map(name => {
      const { type, pointer } = struct.byName.get(name) ?? getStruct('PodSpec').byName.get(name)!
      return [toGoName(name), dump(value[name], type, pointer)]
    }),
  )
}

/** Expands a value to every field that Go prints, including zero values. */
function dump(value: unknown, type: FieldType, pointer: boolean): unknown {
  if (value === undefined || value === null) {
    return type.is === 'struct' && !pointer
      ? dumpStruct({}, getStruct(type.of))
      : type.is === 'scalar' && !pointer
        ? (zeros[type.of] ?? null)
        : null
  }
  if (type.is === 'list') return (value as unknown[]).map(each => dump(each, type.of, false))

  // A label selector has no internal form.
  const hasInternalForm = type.is === 'struct' && type.of !== 'LabelSelector'
  return hasInternalForm ? dumpStruct(value as Unstructured, getStruct(type.of)) : value
}

/** Returns a value as Go prints the internal struct in a validation error. */
export function toInternalForm(value: Unstructured, structName: string): Unstructured {
  if (structName !== 'PodSpec') return dumpStruct(value, getStruct(structName))

  const movedValues = Object.fromEntries(securityContextFields.map(name => [name, value[name]]))
  return dumpStruct({ ...value, securityContext: { ...value.securityContext, ...movedValues } }, getStruct(structName))
}

/** An unchanged (' '), removed ('-') or added ('+') line. */
type Edit = [sign: string, line: string]

/** Computes a minimal diff from the longest common subsequence. */
function diffLines(a: string[], b: string[]): Edit[] {
  const common = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1))
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--)
      common[i]![j] = a[i] === b[j] ? common[i + 1]![j + 1]! + 1 : Math.max(common[i + 1]![j]!, common[i]![j + 1]!)
  }
  const found: Edit[] = []
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (i < a.length && j < b.length && a[i] === b[j]) {
      found.push([' ', a[i++]!])
      j++
    } else if (i < a.length && (j === b.length || common[i + 1]![j]! >= common[i]![j + 1]!)) {
      found.push(['-', a[i++]!])
    } else {
      found.push(['+', b[j++]!])
    }
  }
  return found
}

const contextLines = 3

/** Returns a unified diff of two values of a struct, one field per line. */
export function diffInternalForms(old: Unstructured, next: Unstructured, structName: string): string {
  const toLines = (value: Unstructured) => JSON.stringify(toInternalForm(value, structName), undefined, 1).split('\n')
  const all = diffLines(toLines(old), toLines(next))
  const near = all.map((_, index) =>
    all.slice(Math.max(0, index - contextLines), index + contextLines + 1).some(([sign]) => sign !== ' '),
  )
  const at = { '-': 1, '+': 1 }
  let text = ''
  for (let index = 0; index < all.length;) {
    let end = index
    while (end < all.length && near[end] === near[index]) end++
    const hunk = all.slice(index, end)
    const countLines = (sign: '-' | '+') => hunk.filter(([each]) => each === ' ' || each === sign).length
    if (near[index]) {
      text +=
        `@@ -${at['-']},${countLines('-')} +${at['+']},${countLines('+')} @@\n` +
        `${hunk.map(([sign, line]) => `${sign}${line}\n`).join('')}`
    }
    at['-'] += countLines('-')
    at['+'] += countLines('+')
    index = end
  }
  return text
}

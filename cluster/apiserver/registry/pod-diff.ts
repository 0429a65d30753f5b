/**
 * The refusal of a changed pod quotes what would differ:
 * both specs as the server holds them, every field of them, a line a value.
 *
 * Models ValidatePodUpdate in pkg/apis/core/validation/validation.go and the structs of pkg/apis/core/types.go
 */
import type { FieldType, Struct } from '../schema/language.ts'
import type { Doc } from '../status.ts'
import { structNamed } from '../schema/structs.ts'

/** Where the server's own structs have other fields, or in another order, than those of the API. */
const own: Record<string, string> = {
  PodSpec: 'volumes initContainers containers ephemeralContainers restartPolicy terminationGracePeriodSeconds '
    + 'activeDeadlineSeconds dnsPolicy nodeSelector serviceAccountName automountServiceAccountToken '
    + 'nodeName securityContext imagePullSecrets hostname subdomain setHostnameAsFQDN affinity '
    + 'schedulerName tolerations hostAliases priorityClassName priority preemptionPolicy dnsConfig '
    + 'readinessGates runtimeClassName overhead enableServiceLinks topologySpreadConstraints '
    + 'os schedulingGates resourceClaims resources hostnameOverride schedulingGroup',
  PodSecurityContext: 'hostNetwork hostPID hostIPC shareProcessNamespace hostUsers seLinuxOptions windowsOptions '
    + 'runAsUser runAsGroup runAsNonRoot supplementalGroups supplementalGroupsPolicy fsGroup '
    + 'fsGroupChangePolicy sysctls seccompProfile appArmorProfile seLinuxChangePolicy',
}

/** Fields that the API has in a pod's spec, and the server in its security context. */
const moved = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers']

/** `dnsPolicy` is DNSPolicy in Go, `name` Name. */
function goName(name: string): string {
  const acronym
    = /^(?:api|dns|tcp|http|grpc|tty|os|ip|fs|nfs|iscsi|csi|rbd|gce|aws|se|fc)(?=[A-Z]|$)/.exec(name)?.[0] ?? name[0]!
  return acronym.toUpperCase() + name.slice(acronym.length)
}

const zeros: Record<string, unknown> = { string: '', int32: 0, int64: 0, bool: false, IntOrString: 0, Quantity: '0' }

function dumpStruct(value: Doc, struct: Struct): Doc {
  const names = own[struct.name]?.split(' ') ?? struct.fields.map(field => field.name)
  return Object.fromEntries(names.map((name) => {
    const { type, pointer } = struct.byName.get(name) ?? structNamed('PodSpec').byName.get(name)!
    return [goName(name), dump(value[name], type, pointer)]
  }))
}

/** A value with all that Go prints of it. */
function dump(value: unknown, type: FieldType, pointer: boolean): unknown {
  if (value === undefined || value === null) {
    return type.is === 'struct' && !pointer
      ? dumpStruct({}, structNamed(type.of))
      : type.is === 'scalar' && !pointer
        ? (zeros[type.of] ?? null)
        : null
  }
  if (type.is === 'list')
    return (value as unknown[]).map(each => dump(each, type.of, false))
  return type.is === 'struct' ? dumpStruct(value as Doc, structNamed(type.of)) : value
}

function linesOf(spec: Doc): string[] {
  const taken = Object.fromEntries(moved.map(name => [name, spec[name]]))
  return JSON.stringify(
    dumpStruct({ ...spec, securityContext: { ...spec.securityContext, ...taken } }, structNamed('PodSpec')),
    undefined,
    1,
  ).split('\n')
}

/** A line of both (' '), of the old text ('-') or of the new one ('+'). */
type Edit = [sign: string, line: string]

/** The shortest way from one text to the other, by their longest common subsequence. */
function edits(a: string[], b: string[]): Edit[] {
  const common = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1))
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--)
      common[i]![j] = a[i] === b[j] ? common[i + 1]![j + 1]! + 1 : Math.max(common[i + 1]![j]!, common[i]![j + 1]!)
  }
  const found: Edit[] = []
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (i < a.length && j < b.length && a[i] === b[j])
      found.push([' ', a[i++]!], ...(j++, []))
    else if (i < a.length && (j === b.length || common[i + 1]![j]! >= common[i]![j + 1]!))
      found.push(['-', a[i++]!])
    else
      found.push(['+', b[j++]!])
  }
  return found
}

/** Lines around each change. */
const around = 3

/** What differs between two specs, as a unified diff. */
export function specDiff(old: Doc, next: Doc): string {
  const all = edits(linesOf(old), linesOf(next))
  const near = all.map((_, index) =>
    all.slice(Math.max(0, index - around), index + around + 1).some(([sign]) => sign !== ' '))
  const at = { '-': 1, '+': 1 }
  let text = ''
  for (let index = 0; index < all.length;) {
    let end = index
    while (end < all.length && near[end] === near[index])
      end++
    const hunk = all.slice(index, end)
    const count = (sign: '-' | '+') => hunk.filter(([each]) => each === ' ' || each === sign).length
    if (near[index]) {
      text
        += `@@ -${at['-']},${count('-')} +${at['+']},${count('+')} @@\n`
          + `${hunk.map(([sign, line]) => `${sign}${line}\n`).join('')}`
    }
    at['-'] += count('-')
    at['+'] += count('+')
    index = end
  }
  return text
}

/**
 * What the levels of PodSecurity forbid, in the order in which it is told.
 *
 * Models staging/src/k8s.io/pod-security-admission/policy
 */
import type { Doc } from '../status.ts'

export const levels = ['privileged', 'baseline', 'restricted'] as const
export type Level = typeof levels[number]

/** One thing that is forbidden: what, and where it stands. */
export interface Violation { reason: string, detail: string }

const defaultCapabilities = new Set([
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
])
const restrictedVolumes = new Set(
  'configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret'.split(' '),
)

const quoted = (texts: string[]) => texts.map(each => `"${each}"`).join(', ')
const named = (what: string, names: string[]) => `${what}${names.length > 1 ? 's' : ''} ${quoted(names)}`

function containersThat(spec: Doc, test: (security: Doc, container: Doc) => unknown): string[] {
  return [...(spec.initContainers ?? []), ...(spec.containers ?? [])]
    .filter(container => test(container.securityContext ?? {}, container))
    .map(container => container.name)
}

/** Capabilities that containers add beyond those in a set. */
function added(spec: Doc, allowed: Set<string>): string[] {
  const beyond = ({ capabilities }: Doc): string[] =>
    (capabilities?.add ?? []).filter((each: string) => !allowed.has(each))
  const containers = containersThat(spec, security => beyond(security).length)
  const all = [...(spec.initContainers ?? []), ...(spec.containers ?? [])].flatMap(({ securityContext = {} }: Doc) =>
    beyond(securityContext))
  return containers.length
    ? [
        `${named('container', containers)} must not include `
        + `${quoted([...new Set(all)].sort())} in securityContext.capabilities.add`,
      ]
    : []
}

type Check = (spec: Doc) => string | undefined

/** A check of containers: which fail it, and what they are told. */
function ofContainers(test: (security: Doc, pod: Doc) => unknown, told: string, before = ''): Check {
  return (spec) => {
    const names = containersThat(spec, security => test(security, spec.securityContext ?? {}))
    return names.length ? `${before}${named('container', names)} ${told}` : undefined
  }
}

const baseline: [reason: string, check: Check][] = [
  ['non-default capabilities', spec => added(spec, defaultCapabilities)[0]],
  [
    'host namespaces',
    spec =>
      ['hostNetwork', 'hostPID', 'hostIPC']
        .filter(each => spec[each])
        .map(each => `${each}=true`)
        .join(', '),
  ],
  ['hostPath volumes', (spec) => {
    const names = (spec.volumes ?? []).filter((each: Doc) => each.hostPath).map((each: Doc) => each.name)
    return names.length ? named('volume', names) : undefined
  }],
  ['hostPort', (spec) => {
    const names = containersThat(spec, (_, { ports }) => ports?.some((port: Doc) => port.hostPort))
    const ports = [
      ...new Set(
        [...(spec.initContainers ?? []), ...(spec.containers ?? [])]
          .flatMap(each => each.ports ?? [])
          .map((port: Doc) => port.hostPort)
          .filter(Boolean),
      ),
    ]
    return names.length
      ? `${named('container', names)} ${names.length > 1 ? 'use' : 'uses'} `
      + `hostPort${ports.length > 1 ? 's' : ''} ${ports.join(', ')}`
      : undefined
  }],
  ['privileged', ofContainers(({ privileged }) => privileged, 'must not set securityContext.privileged=true')],
]

const restricted: [reason: string, check: Check][] = [
  [
    'allowPrivilegeEscalation != false',
    ofContainers(
      ({ allowPrivilegeEscalation }) => allowPrivilegeEscalation !== false,
      'must set securityContext.allowPrivilegeEscalation=false',
    ),
  ],
  ['unrestricted capabilities', (spec) => {
    const keeping = ofContainers(
      ({ capabilities }) => !capabilities?.drop?.includes('ALL'),
      'must set securityContext.capabilities.drop=["ALL"]',
    )(spec)
    return [...keeping ? [keeping] : [], ...added(spec, new Set(['NET_BIND_SERVICE']))].join('; ')
  }],
  ...baseline.slice(1),
  ['restricted volume types', (spec) => {
    const wrong = (spec.volumes ?? []).flatMap(({ name, ...source }: Doc) =>
      Object.keys(source)
        .filter(kind => !restrictedVolumes.has(kind))
        .map(kind => [name, kind]))
    return wrong.length
      ? `${named(
        'volume',
        wrong.map(([name]: string[]) => name!),
      )} `
      + `${wrong.length > 1 ? 'use' : 'uses'} restricted volume type${wrong.length > 1 ? 's' : ''} `
      + `${quoted([...new Set<string>(wrong.map(([, kind]: string[]) => kind!))])}`
      : undefined
  }],
  [
    'runAsNonRoot != true',
    ofContainers(
      (own, pod) => !(own.runAsNonRoot ?? pod.runAsNonRoot),
      'must set securityContext.runAsNonRoot=true',
      'pod or ',
    ),
  ],
  [
    'seccompProfile',
    ofContainers(
      (own, pod) => !['RuntimeDefault', 'Localhost'].includes((own.seccompProfile ?? pod.seccompProfile)?.type),
      'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"',
      'pod or ',
    ),
  ],
]

/** What a pod's spec violates of a level. */
export function violations(spec: Doc, level: Level): Violation[] {
  const checks = level === 'restricted' ? restricted : level === 'baseline' ? baseline : []
  return checks.flatMap(([reason, check]) => {
    const detail = check(spec)
    return detail ? [{ reason, detail }] : []
  })
}

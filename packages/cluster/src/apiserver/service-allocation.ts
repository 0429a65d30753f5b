/**
 * Allocates Service cluster IPs, each stored as an IPAddress object. Node ports are in node-ports.ts.
 * Models pkg/registry/core/service/storage/alloc.go and pkg/registry/core/service/ipallocator
 */
import type { ResourceContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { StatusError, Unstructured } from './status-errors.ts'
import { cloneJson } from '../json.ts'
import { createInvalidValueError } from './field-error.ts'
import { getNodePorts, updateNodePorts } from './node-ports.ts'
import { setDefaults } from './registry/defaults.ts'
import { hasClusterIP, hasNodePorts } from './registry/services.ts'
import { generateRandomString, getOverride, runTxn } from './request-effects.ts'
import { createInvalid, throwNotModelled } from './status-errors.ts'
import { isIPv4 } from './validation/names.ts'

const ipPrefix = '/registry/ipaddresses/'
/** Placeholder in a dry run: the network address. */
const dummyIP = '10.96.0.0'

type Release = (cause: StatusError) => Flow<void>
const releaseNothing: Release = function* () {}

function* reserveIP(address: string, service: Unstructured): Flow<boolean> {
  const key = `${ipPrefix}${address}`
  const { namespace, name } = service.metadata
  const response = yield* runTxn({
    compare: [{ key, target: 'MOD', result: 'EQUAL', modRevision: 0 }],
    success: [
      {
        put: {
          key,
          value: {
            kind: 'IPAddress',
            apiVersion: 'networking.k8s.io/v1',
            metadata: { name: address },
            spec: { parentRef: { resource: 'services', namespace, name } },
          },
        },
      },
    ],
  })
  return response.succeeded
}

function* releaseIP(address: string): Flow<void> {
  yield* runTxn({ success: [{ deleteRange: { key: `${ipPrefix}${address}` } }] })
}

function* allocateClusterIP(service: Unstructured, dryRun: boolean): Flow<void> {
  const { spec, metadata } = service
  const requestedIP = spec.clusterIP
  if (requestedIP) {
    const createAllocationError = (cause: string) =>
      createInvalid('Service', '', metadata.name, [
        createInvalidValueError('spec.clusterIPs', [requestedIP], `failed to allocate IP ${requestedIP}: ${cause}`),
      ])
    if (/\.(?:0\.0|255\.255)$/.test(requestedIP)) throwNotModelled('the first and the last address')
    if (!requestedIP.startsWith('10.96.'))
      throw createAllocationError('the provided network does not match the current range')
    if (!dryRun && !(yield* reserveIP(requestedIP, service)))
      throw createAllocationError('provided IP is already allocated')
    return
  }
  spec.clusterIP = dryRun ? dummyIP : yield* getOverride('clusterIPs', `${metadata.namespace}/${metadata.name}`)
  if (dryRun || (spec.clusterIP && (yield* reserveIP(spec.clusterIP, service)))) return
  const pickOctet = function* (size: number): Flow<number> {
    return Number.parseInt(yield* generateRandomString(8, true), 16) % size
  }
  do spec.clusterIP = `10.96.${yield* pickOctet(256)}.${1 + (yield* pickOctet(254))}`
  while (!(yield* reserveIP(spec.clusterIP, service)))
}

/** Defaults the IP families and allocates a cluster IP if needed. Returns whether it did. */
function* initClusterIP(service: Unstructured, dryRun: boolean): Flow<boolean> {
  const { spec } = service
  setDefaults(spec, { ipFamilies: ['IPv4'], ipFamilyPolicy: 'SingleStack' })
  const needsIP = hasClusterIP(spec) && (!spec.clusterIP || isIPv4(spec.clusterIP))
  if (needsIP) yield* allocateClusterIP(service, dryRun)
  spec.clusterIPs = [spec.clusterIP ?? 'None']
  return needsIP
}

/** Allocates a new Service's IP and node ports. Returns a rollback for a failed create. */
export function* allocateService({ type }: ResourceContext, object: Unstructured, dryRun: boolean): Flow<Release> {
  const { spec } = object
  if (type.resource !== 'services' || spec.type === 'ExternalName') return releaseNothing
  if (!(yield* initClusterIP(object, dryRun))) return releaseNothing
  if (hasNodePorts(spec)) {
    try {
      yield* updateNodePorts(object, true, [], dryRun)
    } catch (error) {
      if (!dryRun) yield* releaseIP(spec.clusterIP)
      throw error
    }
  }
  return function* release(cause) {
    if (dryRun) return
    if (hasNodePorts(spec)) yield* updateNodePorts(object, false, getNodePorts(spec), false)
    // Observed upstream: on a name conflict, the IPAddress is written once more before it is deleted.
    if (cause.response.status === 409)
      yield* runTxn({ success: [{ put: { key: `${ipPrefix}${spec.clusterIP}`, value: {} } }] })
    yield* releaseIP(spec.clusterIP)
  }
}

/** Allocates and releases IPs and node ports for an update. `held` lists the ports allocated by an earlier attempt. */
export function* reallocateService(
  { type }: ResourceContext,
  service: Unstructured,
  old: Unstructured,
  dryRun: boolean,
  held: number[],
): Flow<void> {
  if (type.resource !== 'services') return
  const { spec } = service
  if (!hasClusterIP(old.spec) && hasClusterIP(spec) && spec.type !== 'ExternalName')
    yield* initClusterIP(service, dryRun)
  if (hasClusterIP(old.spec) && !hasClusterIP(spec) && !dryRun) yield* releaseIP(old.spec.clusterIP)
  if (hasNodePorts(old.spec) || hasNodePorts(spec)) {
    yield* updateNodePorts(
      service,
      hasNodePorts(spec),
      [...(hasNodePorts(old.spec) ? getNodePorts(old.spec) : []), ...held],
      dryRun,
    )
    held.splice(0, Infinity, ...getNodePorts(spec))
  }
}

/** Releases a deleted Service's IP and node ports. */
export function* releaseAddresses({ type }: ResourceContext, service: Unstructured): Flow<void> {
  const { spec } = service
  if (type.resource !== 'services' || !hasClusterIP(spec)) return
  if (hasNodePorts(spec)) yield* updateNodePorts(cloneJson(service), false, getNodePorts(spec), false)
  yield* releaseIP(spec.clusterIP)
}

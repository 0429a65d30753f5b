/** `/livez`, `/readyz` and `/healthz`. Models staging/src/k8s.io/apiserver/pkg/server/healthz/healthz.go */
import type { Flow } from './request-effects.ts'
import type { RequestInfo } from './request-info.ts'
import type { ApiResponse } from './status-errors.ts'
import { formatWarningHeader } from './request-body.ts'
import { readRange } from './request-effects.ts'

/** How long the etcd check waits. */
export const HEALTH_CHECK_TIMEOUT_MS = 2_000

const CHECKS = ['ping', 'log', 'etcd']
const RE_HEALTH_PATH = /^\/(healthz|livez|readyz)(?:\/(ping|log|etcd))?\/?$/

export const isHealthCheck = (path: string) => RE_HEALTH_PATH.test(path.split('?')[0]!)

type HealthRequest = Pick<RequestInfo, 'path' | 'query'>

function getChecks({ path, query }: HealthRequest): string[] {
  const single = RE_HEALTH_PATH.exec(path)?.[2]
  return single ? [single] : CHECKS.filter(name => name !== query.exclude)
}

export function createHealthResponse({ path, query }: HealthRequest, isEtcdHealthy: boolean): ApiResponse {
  const [, endpoint, single] = RE_HEALTH_PATH.exec(path) ?? []
  const headers = { 'content-type': 'text/plain; charset=utf-8' }
  if (isEtcdHealthy && (single || !('verbose' in query))) return { status: 200, body: 'ok', headers }
  if (single) return { status: 500, body: 'internal server error: context deadline exceeded\n', headers }
  const lines = CHECKS.map(name =>
    name === query.exclude
      ? `[+]${name} excluded: ok`
      : name === 'etcd' && !isEtcdHealthy
        ? '[-]etcd failed: reason withheld'
        : `[+]${name} ok`,
  )
  return {
    status: isEtcdHealthy ? 200 : 500,
    body: [...lines, `${endpoint} check ${isEtcdHealthy ? 'passed' : 'failed'}\n`].join('\n'),
    headers: { ...headers, warning: [formatWarningHeader(`not modelled: checks other than ${CHECKS.join(', ')}`)] },
  }
}

/** Reads a key from etcd, as upstream does. Without a quorum, the request's deadline answers instead. */
export function* handleHealthCheck(request: HealthRequest): Flow<ApiResponse> {
  try {
    if (getChecks(request).includes('etcd')) yield* readRange({ key: '/registry/health' })
    return createHealthResponse(request, true)
  } catch {
    return createHealthResponse(request, false)
  }
}

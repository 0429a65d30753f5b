/**
 * Access control for the served cluster: clients need a token from its kubeconfig, and browsers are always rejected.
 */
import type { IncomingMessage } from 'node:http'
import type { ApiResponse } from '#cluster/apiserver'
import { Buffer } from 'node:buffer'
import { timingSafeEqual } from 'node:crypto'
import { createStatusError, createUnauthorized, parseBearerToken } from '#cluster/apiserver'

function isSameToken(actual: string, expected: string): boolean {
  const [a, b] = [actual, expected].map(each => Buffer.from(each)) as [Buffer, Buffer]
  return a.length === b.length && timingSafeEqual(a, b)
}

/**
 * Returns an error response if the request must be rejected.
 * Browsers send `origin` or `sec-fetch-site`, and DNS rebinding shows up as a foreign `host`. kubectl and client
 * libraries do neither.
 * `token` is the administrator's token; `issued` holds the service account tokens created by this server.
 */
export function checkAccess(
  { headers }: IncomingMessage,
  token: string,
  port: number,
  issued: ReadonlySet<string>,
): ApiResponse | undefined {
  const isLocalhost = [`127.0.0.1:${port}`, `localhost:${port}`].includes(headers.host ?? '')
  if (!isLocalhost || headers.origin !== undefined || headers['sec-fetch-site'] !== undefined)
    return createStatusError(403, 'requests from web pages are not allowed', 'Forbidden').response
  const [scheme] = (headers.authorization ?? '').split(' ')
  const bearerToken = scheme?.toLowerCase() === 'bearer' ? parseBearerToken(headers.authorization) : undefined
  return bearerToken !== undefined && (isSameToken(bearerToken, token) || issued.has(bearerToken))
    ? undefined
    : createUnauthorized().response
}

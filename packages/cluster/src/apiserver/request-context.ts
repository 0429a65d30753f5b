import type { ResourceType } from './registry/resource-type.ts'
/** Context shared by all steps of request handling. */
import type { ApiRequest, RequestInfo } from './request-info.ts'

/** An authenticated user. */
export interface UserInfo {
  name: string
  groups: readonly string[]
  uid?: string
}

/** A Deployment's total demand for CPU, which its Ready pods share. */
export interface CpuLoad {
  namespace: string
  name: string
  milliCpu: number
}

/** The server's startup options. */
export interface ApiServerConfig {
  authorization: 'AlwaysAllow' | 'RBAC'
  /** Treats a request without a token as `system:anonymous` instead of rejecting it. */
  anonymous: boolean
  /** Bearer token → user. */
  tokens: Record<string, UserInfo>
  /** The user of requests without authorization header, as if by a client certificate. */
  certificate?: UserInfo
  /** Set for a server without a controller manager, where `view`, `edit` and `admin` never get their rules. */
  skipRoleAggregation?: boolean
  /** Events that each watch cache keeps. */
  cacheCapacity: number
  /** Interval between etcd compactions, in ms. */
  compactionInterval: number
  /** What the metrics API reports. */
  loads?: readonly CpuLoad[]
}

/** `now` is the request's arrival as Unix time in ms. */
export interface RequestContext {
  request: ApiRequest
  info: RequestInfo
  config: ApiServerConfig
  user: UserInfo
  now: number
}

/** The context once the resource is known. */
export interface ResourceContext extends RequestContext {
  type: ResourceType
}

export const mastersGroup = 'system:masters'

/** The cluster administrator, as kubectl's user in a kubeadm cluster. */
export const administrator: UserInfo = { name: 'kubernetes-admin', groups: [mastersGroup, 'system:authenticated'] }

/** Formats a time in whole seconds, as in object metadata. */
export function formatTimestamp(now: number): string {
  return `${new Date(now).toISOString().slice(0, 19)}Z`
}

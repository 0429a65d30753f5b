// Models staging/src/k8s.io/api/core/v1/types.go and discovery/v1/types.go
import type { Condition, KubernetesObject, Labels, ObjectReference } from './meta.ts'

export interface ServicePort {
  name?: string
  protocol?: string
  appProtocol?: string
  port: number
  targetPort?: number | string
  nodePort?: number
}

export interface LoadBalancerStatus {
  ingress?: { ip?: string; ipMode?: string; hostname?: string }[]
}

export interface Service extends KubernetesObject {
  spec?: {
    selector?: Labels
    ports?: ServicePort[]
    type?: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'ExternalName'
    clusterIP?: string
    clusterIPs?: string[]
    ipFamilies?: string[]
    externalIPs?: string[]
    externalName?: string
    loadBalancerSourceRanges?: string[]
    publishNotReadyAddresses?: boolean
    [field: string]: unknown
  }
  status?: { loadBalancer?: LoadBalancerStatus; conditions?: Condition[] }
}

/** One pod behind a Service. */
export interface Endpoint {
  addresses: string[]
  conditions?: { ready?: boolean; serving?: boolean; terminating?: boolean }
  hostname?: string
  nodeName?: string
  zone?: string
  targetRef?: ObjectReference
}

export interface EndpointPort {
  name?: string
  port?: number
  protocol?: string
}

/** Both lists are null in a placeholder slice. */
export interface EndpointSlice extends KubernetesObject {
  addressType: 'IPv4' | 'IPv6'
  endpoints: Endpoint[] | null
  ports?: EndpointPort[] | null
}

export interface EndpointAddress {
  ip: string
  hostname?: string
  nodeName?: string
  targetRef?: ObjectReference
}

export interface EndpointSubset {
  addresses?: EndpointAddress[]
  notReadyAddresses?: EndpointAddress[]
  ports?: EndpointPort[]
}

/** The predecessor of EndpointSlice, still kept up to date. */
export interface Endpoints extends KubernetesObject {
  subsets?: EndpointSubset[]
}

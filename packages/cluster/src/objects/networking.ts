// Models staging/src/k8s.io/api/networking/v1/types.go
import type { KubernetesObject, LabelSelector } from './meta.ts'
import type { LoadBalancerStatus } from './services.ts'

export interface Ingress extends KubernetesObject {
  spec?: { ingressClassName?: string; rules?: { host?: string }[]; tls?: { hosts?: string[] }[] }
  status?: { loadBalancer?: LoadBalancerStatus }
}

export interface IngressClass extends KubernetesObject {
  spec?: { controller?: string; parameters?: { kind: string; name: string } }
}

export interface NetworkPolicy extends KubernetesObject {
  spec?: { podSelector?: LabelSelector }
}

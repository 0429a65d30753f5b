/**
 * Kinds of the real server that no cluster here has any of: lists of them are empty, and writing one isn't modelled.
 */
import type { Named } from '../status.ts'

export interface AbsentKind extends Named {
  version: string
  namespaced: boolean
  shortNames?: readonly string[]
  categories?: readonly string[]
}

/** A line a kind: group/version, kind, its plural if that isn't plain, short names. */
const clusterWide = `
admissionregistration.k8s.io/v1 MutatingAdmissionPolicy mutatingadmissionpolicies
admissionregistration.k8s.io/v1 MutatingAdmissionPolicyBinding
admissionregistration.k8s.io/v1 MutatingWebhookConfiguration
admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy validatingadmissionpolicies
admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding
admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration
certificates.k8s.io/v1 CertificateSigningRequest certificatesigningrequests csr
resource.k8s.io/v1 DeviceClass deviceclasses
resource.k8s.io/v1 ResourceSlice
storage.k8s.io/v1 VolumeAttributesClass volumeattributesclasses vac`
const namespaced = `
v1 PodTemplate
v1 ReplicationController replicationcontrollers rc
resource.k8s.io/v1 ResourceClaim
resource.k8s.io/v1 ResourceClaimTemplate`

function read(lines: string, inNamespaces: boolean): AbsentKind[] {
  return lines.trim().split('\n').map((line) => {
    const [apiVersion = '', kind = '', plural, short] = line.split(' ')
    const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion]
    return {
      group: group!,
      version: version!,
      kind,
      resource: plural ?? `${kind.toLowerCase()}s`,
      namespaced: inNamespaces,
      ...(short && { shortNames: short.split(',') }),
      ...(kind === 'ReplicationController' && { categories: ['all'] }),
    }
  })
}

export const absentKinds: AbsentKind[] = [...read(clusterWide, false), ...read(namespaced, true)]

/** Kinds of which every cluster has some from its start, and the model none: nothing can be said of them. */
export const unknownKinds: AbsentKind[] = [
  ...read(`
apiregistration.k8s.io/v1 APIService
flowcontrol.apiserver.k8s.io/v1 FlowSchema
flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration
networking.k8s.io/v1 IPAddress ipaddresses ip
networking.k8s.io/v1 ServiceCIDR`, false),
  ...read('autoscaling/v1 HorizontalPodAutoscaler horizontalpodautoscalers hpa', true),
]

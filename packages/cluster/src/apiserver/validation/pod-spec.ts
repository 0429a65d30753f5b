/**
 * Validates a pod spec with upstream's messages. Other suspicious input is reported as not modelled.
 * Models pkg/apis/core/validation/validation.go (ValidatePodSpec)
 */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import { createRequiredError, createUnsupportedError } from '../field-error.ts'
import { throwNotModelled } from '../status-errors.ts'
import { assertSupportedScheduling } from './affinity.ts'
import { validateContainers } from './containers.ts'
import { validateVolumes } from './env-and-volumes.ts'
import { dnsLabel, dnsSubdomain } from './names.ts'
import { validateSchedulingGates } from './scheduling-gates.ts'
import { isValidSelector, isValidToleration } from './selectors-and-tolerations.ts'

const restartPolicies = ['Always', 'OnFailure', 'Never']
const dnsPolicies = ['ClusterFirst', 'ClusterFirstWithHostNet', 'Default', 'None']

/** Returns errors in upstream's order. @throws 501 for input that isn't modelled */
export function validatePodSpec(spec: Unstructured, path: string): FieldError[] {
  const { restartPolicy, dnsPolicy, dnsConfig, nodeName, serviceAccountName, hostname, subdomain } = spec
  if (!(spec.tolerations ?? []).every(isValidToleration) || !isValidSelector({ matchLabels: spec.nodeSelector }))
    throwNotModelled('an ill-formed toleration or selector')
  assertSupportedScheduling(spec)
  if (
    [nodeName, serviceAccountName].some(name => name && dnsSubdomain.validate(name)) ||
    [hostname, subdomain].some(name => name && dnsLabel.validate(name))
  ) {
    throwNotModelled("an ill-formed name in a pod's spec")
  }
  return [
    ...validateVolumes(spec.volumes, `${path}.volumes`),
    ...validateContainers(spec, path),
    ...(restartPolicies.includes(restartPolicy)
      ? []
      : [createUnsupportedError(`${path}.restartPolicy`, restartPolicy, restartPolicies)]),
    ...(dnsPolicies.includes(dnsPolicy) ? [] : [createUnsupportedError(`${path}.dnsPolicy`, dnsPolicy, dnsPolicies)]),
    ...(dnsPolicy === 'None' && !dnsConfig?.nameservers?.length
      ? [
          createRequiredError(
            `${path}.dnsConfig.nameservers`,
            'must provide at least one DNS nameserver when `dnsPolicy` is None',
          ),
        ]
      : []),
    ...validateSchedulingGates(spec, path),
  ]
}

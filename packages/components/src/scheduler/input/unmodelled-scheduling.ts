/** Warns about the fields of a pod to schedule that would change the result on a real cluster, but don't here. */
import type { InputValue } from '#scenes/input'
import type { InputWarn } from './input-warn.ts'
import { readString } from '#scenes/input'
import { getField, isModelledResource, readOptionalList } from './field-input.ts'

const DEFAULT_SCHEDULER = 'default-scheduler'

/** What happens instead, by field of the pod's spec. */
const UNMODELLED_FIELDS = {
  resourceClaims:
    "isn't modelled, so every node counts as having the devices. Request them as nvidia.com/gpu or similar",
  runtimeClassName: "isn't modelled. Add the RuntimeClass's overhead, nodeSelector and tolerations to the pod",
  schedulingGates: 'a gated pod waits, but this one is scheduled as if it had no gates. With "commands", it waits',
  schedulingGroup: "isn't modelled, so the pod is scheduled on its own",
}

function isSet(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : Boolean(value)
}

export function listItems(input: InputValue): InputValue[] {
  return readOptionalList(input, item => item, Infinity) ?? []
}

function warnAboutResources(owner: InputValue, warn: InputWarn): void {
  for (const { value = {}, path } of ['requests', 'limits'].map(list => getField(owner, 'resources', list))) {
    for (const name of Object.keys(value as object).filter(resource => !isModelledResource(resource)))
      warn(`${path}.${name}`, "isn't modelled, so every node counts as having enough of it", name)
  }
}

/** Expects a spec that `stripSchedulerProp` has filtered and `readPodTemplate` has accepted. */
export function warnAboutUnmodelledFields(spec: InputValue, warn: InputWarn): void {
  for (const [name, message] of Object.entries(UNMODELLED_FIELDS)) {
    const { value, path } = getField(spec, name)
    if (isSet(value)) warn(path, message, name)
  }

  const scheduler = getField(spec, 'schedulerName')
  if (scheduler.value && scheduler.value !== DEFAULT_SCHEDULER)
    warn(scheduler.path, `${readString(scheduler)} isn't modelled, so ${DEFAULT_SCHEDULER} decides`, 'schedulerName')

  for (const { value, path } of listItems(getField(spec, 'volumes'))) {
    const [source] = typeof value === 'object' ? Object.keys(value ?? {}) : []
    if (source && source !== 'persistentVolumeClaim')
      warn(
        `${path}.${source}`,
        "isn't modelled, so this volume rules out no node and favours none",
        `volumes.${source}`,
      )
  }

  const containers = ['initContainers', 'containers'].flatMap(list => listItems(getField(spec, list)))
  for (const owner of [spec, ...containers]) warnAboutResources(owner, warn)
}

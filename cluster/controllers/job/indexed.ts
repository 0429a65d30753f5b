/** Jobs whose pods have an index each, from 0 on. Models pkg/controller/job/indexed_job_utils.go */
import type { Job, Pod, PodTemplateSpec } from '../../objects.ts'
import { podFrom } from '../pod-creation.ts'
import { isActive } from '../pods.ts'

const label = 'batch.kubernetes.io/job-completion-index'

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed'

const indexOf = ({ metadata }: Pod) => Number(metadata.annotations?.[label] ?? -1)

/** Reads `0-2,5`. */
function readIndexes(text: string): Set<number> {
  return new Set(text.split(',').filter(Boolean).flatMap((part) => {
    const [first = 0, last = first] = part.split('-').map(Number)
    return Array.from({ length: last - first + 1 }, (_, at) => first + at)
  }))
}

/** Writes them in their order, neighbours together. */
function indexText(indexes: Iterable<number>): string {
  const parts: [first: number, last: number][] = []
  for (const index of [...indexes].sort((a, b) => a - b)) {
    const before = parts.at(-1)
    if (before?.[1] === index - 1)
      before[1] = index
    else
      parts.push([index, index])
  }
  return parts
    .map(([first, last]) =>
      first === last ? String(first) : last === first + 1 ? `${first},${last}` : `${first}-${last}`)
    .join(',')
}

/** The indexes that are done, with those of some pods that have succeeded: how many, and as the status says them. */
export function completedWith(
  { completedIndexes = '' }: NonNullable<Job['status']>,
  pods: readonly Pod[],
): { succeeded: number, completedIndexes?: string } {
  const done = readIndexes(completedIndexes)
  pods.forEach(pod => done.add(indexOf(pod)))
  return { succeeded: done.size, ...(done.size && { completedIndexes: indexText(done) }) }
}

/** The pods that are missing, `count` at most: those of the lowest indexes that are neither done nor at work. */
export function missingPods(
  job: Job,
  { completedIndexes = '' }: NonNullable<Job['status']>,
  pods: readonly Pod[],
  template: PodTemplateSpec,
  count: number,
): Pod[] {
  const taken = readIndexes(completedIndexes)
  pods.filter(isActive).forEach(pod => taken.add(indexOf(pod)))
  const free = Array.from({ length: job.spec.completions ?? 0 }, (_, index) => index).filter(index => !taken.has(index))
  return free.slice(0, count).map((index) => {
    const pod = podFrom(job, template)
    const { labels, annotations } = pod.metadata
    const name = `${job.metadata.name}-${index}`
    const variable = {
      name: 'JOB_COMPLETION_INDEX',
      valueFrom: { fieldRef: { fieldPath: `metadata.labels['${label}']` } },
    }
    const withIndex = (containers: Pod['spec']['containers'] = []) =>
      containers.map(each =>
        each.env?.some(({ name }) => name === variable.name) ? each : { ...each, env: [...(each.env ?? []), variable] })
    return {
      ...pod,
      metadata: {
        ...pod.metadata,
        generateName: `${name}-`,
        labels: { ...labels, [label]: String(index) },
        annotations: { ...annotations, [label]: String(index) },
      },
      spec: {
        ...pod.spec,
        hostname: name,
        containers: withIndex(pod.spec.containers),
        ...(pod.spec.initContainers && { initContainers: withIndex(pod.spec.initContainers) }),
      },
    }
  })
}

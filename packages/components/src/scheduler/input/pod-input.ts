import type { Deployment } from '#cluster/objects'
import type { PodInput } from './cluster-input.ts'

/** What the scheduler needs to know about a Deployment's pods. */
export function getPodInput(deployment: Deployment): PodInput {
  const { containers, tolerations } = deployment.spec?.template?.spec ?? {}
  const { cpu, memory } = containers?.[0]?.resources?.requests ?? {}
  return { cpu, memory, tolerations } as PodInput
}

/** `#snippets` in a browser. */
import type { NodeInput, PodInput } from './cluster-input.ts'
import nodes from '../../../../../snippets/nodes.yaml?data'
import deployment from '../../../../../snippets/web.yaml?data'
import { getPodInput } from './pod-input.ts'

export function readDefaultNodes(): NodeInput[] {
  return nodes
}

export function readDefaultPod(): PodInput {
  return getPodInput(deployment)
}

/** Finds what a command has changed about the nodes. */
import type { Node } from '#cluster/objects'
import type { LabLid } from '#scenes/frames'
import type { RecordedChange } from './record-lab.ts'
import { stripPrefix } from '../../script/scheduler-filters.ts'

export interface NodeChange {
  node: string
  kind: 'joined' | 'cordoned' | 'uncordoned' | 'tainted' | 'untainted' | 'labelled' | 'unlabelled'
  /** The taint or the label. */
  text?: string
}

/** The node controller adds this one to a cordoned node. */
const CORDON_TAINT = 'node.kubernetes.io/unschedulable'

export function findNode(nodes: readonly Node[], name?: string): Node | undefined {
  return nodes.find(({ metadata }) => metadata.name === name)
}

/** In the order in which they are drawn, including those that a change deletes. */
export function listNodeNames(changes: readonly RecordedChange[]): string[] {
  const nodes = changes.flatMap(({ before, after }) => [...before.nodes, ...after.nodes])
  return [...new Set(nodes.map(({ metadata }) => metadata.name!))]
}

export function listLids({ spec }: Node): LabLid[] {
  const taints = (spec?.taints ?? [])
    .filter(({ key }) => key !== CORDON_TAINT)
    .map(({ key, value, effect }) => ({ taint: stripPrefix(key) + (value ? `=${value}` : ''), effect }))

  return spec?.unschedulable ? [{}, ...taints] : taints
}

/** Lists the lids that a node has in one state, but not in the other. */
function listMissingLids(node: Node, other: Node): LabLid[] {
  const others = listLids(other)
  return listLids(node).filter(lid => !others.some(({ taint, effect }) => taint === lid.taint && effect === lid.effect))
}

export function listChangedLabels({ metadata: before }: Node, { metadata: after }: Node): string[] {
  return Object.keys({ ...before.labels, ...after.labels }).filter(key => before.labels?.[key] !== after.labels?.[key])
}

export function formatLabel(key: string, value?: string): string {
  return stripPrefix(key) + (value ? `=${value}` : '')
}

function compareNode(before: Node | undefined, after: Node): NodeChange[] {
  const node = after.metadata.name!
  if (!before) return [{ node, kind: 'joined' }]

  const added = listMissingLids(after, before).map(({ taint }): NodeChange => {
    return { node, kind: taint ? 'tainted' : 'cordoned', text: taint }
  })
  const removed = listMissingLids(before, after).map(({ taint }): NodeChange => {
    return { node, kind: taint ? 'untainted' : 'uncordoned', text: taint }
  })
  const labels = listChangedLabels(before, after).map((key): NodeChange => {
    const value = after.metadata.labels?.[key]
    return { node, kind: value === undefined ? 'unlabelled' : 'labelled', text: formatLabel(key, value) }
  })

  return [...added, ...removed, ...labels]
}

export function compareNodes(before: readonly Node[], after: readonly Node[]): NodeChange[] {
  return after.flatMap(node => compareNode(findNode(before, node.metadata.name), node))
}

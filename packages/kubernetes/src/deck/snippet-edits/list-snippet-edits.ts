/** Compares the files in snippets/ with the values that the story is built on. */
import type { Deployment, Pod } from '#cluster/objects'
import type { DeploymentField, FixedValues } from './story-values.ts'
import { parseQuantity, QuantityError, toMilliValue } from '#cluster/quantity'
import { QUOTED_VALUES, STORY_DEPLOYMENT, STORY_NODES } from './story-values.ts'

export interface SnippetEdit {
  /** Such as "cpu changed from 2 to 3". */
  description: string
  /** Whether a slide with this picture and this text still has the old value. */
  isContradictedBy: (picture: FixedValues, text: string) => boolean
}

type Quantity = string | number

interface ListedNode {
  name: string
  cpu: Quantity
  requested?: { cpu?: Quantity }
  used?: { cpu?: Quantity }
  taints?: string[]
}

/** `2`, `"2"` and `2000m` are the same. Invalid quantities are reported elsewhere. */
function normalizeQuantity(quantity: Quantity = 0): Quantity {
  try {
    return toMilliValue(parseQuantity(String(quantity)))
  } catch (error) {
    if (error instanceof QuantityError) return quantity
    throw error
  }
}

/** No slide shows the registry or the tag. */
const getImageName = (image: Quantity) => String(image).split('/').at(-1)!.split(/[:@]/)[0]

export function listDeploymentEdits(document: unknown): SnippetEdit[] {
  const { replicas = 1, template } = (document as Deployment | undefined)?.spec ?? {}
  const container = template?.spec?.containers?.[0]
  if (!container) return []

  const { cpu = 0, memory = 0 } = container.resources?.requests ?? {}
  const values = { replicas, image: container.image ?? '', cpu, memory }
  const isEdited = (field: DeploymentField) => {
    const normalize = field === 'image' ? getImageName : normalizeQuantity
    return normalize(values[field]) !== normalize(STORY_DEPLOYMENT[field])
  }

  const edits = (Object.keys(values) as DeploymentField[]).filter(isEdited).map((field): SnippetEdit => ({
    description: `${field} changed from ${STORY_DEPLOYMENT[field]} to ${values[field]}`,
    isContradictedBy: ({ fields = [] }, text) => fields.includes(field) || QUOTED_VALUES[field].test(text),
  }))
  return [...edits, ...listNodeRules(template.spec!)]
}

function listNodeRules({ nodeName, nodeSelector, affinity }: Pod['spec']): SnippetEdit[] {
  return Object.entries({ nodeName, nodeSelector, nodeAffinity: affinity?.nodeAffinity })
    .filter(([, rule]) => rule)
    .map(([name]) => ({
      description: `${name} was added`,
      isContradictedBy: ({ allowsAnyNode = false }) => allowsAnyNode,
    }))
}

function formatCapacity({ cpu, used, requested = used, taints = [] }: ListedNode): string {
  return JSON.stringify([normalizeQuantity(cpu), normalizeQuantity(requested?.cpu), taints])
}

function findNodeEdit(original: ListedNode, edited: ListedNode | undefined): SnippetEdit | undefined {
  const { name } = original
  if (!edited) {
    return {
      description: `${name} was renamed or removed`,
      isContradictedBy: ({ nodes = [] }, text) => nodes.includes(name) || new RegExp(`\\b${name}\\b`).test(text),
    }
  }
  if (formatCapacity(edited) === formatCapacity(original)) return undefined

  return {
    description: `the CPUs or taints of ${name} changed`,
    isContradictedBy: ({ nodes = [], showsCapacity = false }) => showsCapacity && nodes.includes(name),
  }
}

export function listNodeEdits(document: unknown): SnippetEdit[] {
  if (!Array.isArray(document)) return []

  const findNode = (name: string) => (document as (ListedNode | null)[]).find(node => node?.name === name) ?? undefined
  return STORY_NODES.flatMap(node => findNodeEdit(node, findNode(node.name)) ?? [])
}

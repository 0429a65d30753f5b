/**
 * Tracks what the learner of a diagnostic exercise has inspected, and hides the state of everything else. Healthy parts
 * are hidden too, or the one that is hidden would be the answer.
 */
import type { ApiRequest } from '#cluster/apiserver'
import type { Card, Id, Node } from '#scenes/frames'
import type { DriverState } from '../playback-driver.ts'
import type { ComponentSwitch } from '../switches.ts'
import type { ViewState } from '../view-state.ts'
import { getRequestInfo, resourceTypes } from '#cluster/apiserver'
import { writers } from '#scenes/frames'
import { createFieldText } from '#scenes/script'
import { resolveSwitchId } from '../switches.ts'

interface ClusterPicture {
  content: ViewState['content']
  switches: ComponentSwitch[]
}

/** kubectl arguments that print more than the default table. */
const RE_DETAILS = /(?:^|\s)(?:(?:describe|edit)\s|-[oL]|--(?:output|show-labels|label-columns))/

/** Returns `pods web-5cc9cc9585-fvqk5` for `Pod/fvqk5`. */
const findObjectKey = (card: Id, { names }: ViewState) => [...names].find(([, id]) => id === card)?.[0] ?? ''

/** A stopped node is drawn as it was last seen. */
function concealNode({ state, stopped, ...node }: Node): Node {
  if (state !== 'stopped') return node
  return { ...node, pods: node.pods?.map(pod => ({ ...pod, state: 'running' })) ?? [] }
}

export function createInspection() {
  /** Switch IDs, `RESOURCE NAME`, `RESOURCE *`, or `*` for everything. */
  const keys = new Set<string>()
  const has = (key: string) => keys.has('*') || keys.has(key) || keys.has(key.replace(/ .*/, ' *'))

  /** Returns whether anything was still hidden. */
  function add(added: readonly string[]): boolean {
    const hidden = added.filter(key => !has(key))
    hidden.forEach(key => keys.add(key))
    return hidden.length > 0
  }

  /** Printing an object's details inspects it, and so does changing it. */
  function addRequest(request: ApiRequest, command: string): boolean {
    const { isResource, resource, name, query } = getRequestInfo(request)
    // `describe` uses field selectors for what it only mentions, such as a node's pods.
    const isDetailed = request.method === 'GET' ? RE_DETAILS.test(command) && (name || !query.fieldSelector) : name
    return isResource && Boolean(isDetailed) && add([`${resource} ${name || '*'}`])
  }

  function conceal({ content, switches }: ClusterPicture, { run, viewState }: DriverState): ClusterPicture {
    add(run.history.actions.flatMap(({ does }) => ('verb' in does ? [does.id] : [])))
    const hidden = new Set(switches.map(({ id }) => id).filter(id => !has(id) && !has(`nodes ${id}`)))
    const imageError = JSON.stringify(createFieldText('no-image'))
    const concealCard = (card: Card): Card =>
      JSON.stringify(card.field) === imageError && !has(findObjectKey(card.id, viewState))
        ? { ...card, field: createFieldText('not-ready') }
        : card
    return {
      switches: switches.map(each => (hidden.has(each.id) ? { ...each, state: 'unknown' } : each)),
      content: {
        ...content,
        actors: content.actors.map(actor =>
          hidden.has(resolveSwitchId(writers[actor.id])) ? { id: actor.id } : actor,
        ),
        nodes: content.nodes.map(node => (hidden.has(node.id) ? concealNode(node) : node)),
        cards: content.cards.map(concealCard),
      },
    }
  }

  return {
    add,
    addRequest,
    addCard: (card: Id, viewState: ViewState) => add([findObjectKey(card, viewState)]),
    hasObject: (kind: string, name: string) =>
      has(`${resourceTypes.find(type => type.kind === kind)?.resource} ${name}`),
    conceal,
    list: () => [...keys],
  }
}

export type Inspection = ReturnType<typeof createInspection>

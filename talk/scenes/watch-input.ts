/** Reads the input of `etcd-watch`: the watchers and kubectl commands of a custom watch. */
import type { InputValue } from '../../src/kubernetes/scenes/input.ts'
import { createInputError, readChoice, readFields, readList, readString } from '../../src/kubernetes/scenes/input.ts'

export type WatchedResource = 'pods' | 'configmaps' | 'secrets' | 'services' | 'deployments' | 'nodes'

export const RESOURCE_PATHS: Readonly<Record<WatchedResource, string>> = {
  pods: '/api/v1/namespaces/default/pods',
  configmaps: '/api/v1/namespaces/default/configmaps',
  secrets: '/api/v1/namespaces/default/secrets',
  services: '/api/v1/namespaces/default/services',
  deployments: '/apis/apps/v1/namespaces/default/deployments',
  nodes: '/api/v1/nodes',
}

export interface WatcherInput {
  name: string
  /** As in `app=web,tier!=cache`. */
  labelSelector?: string
  /** As in `spec.nodeName=node-2`. */
  fieldSelector?: string
}

export interface WatchInput {
  resource: WatchedResource
  watchers: Required<WatcherInput>[]
  setup: string[]
  writes: string[]
}

const MAX_WATCHERS = 4
const MAX_COMMANDS = 6

function readResource(input: InputValue): WatchedResource {
  return input.value === undefined ? 'pods' : readChoice(input, Object.keys(RESOURCE_PATHS) as WatchedResource[])
}

/** An empty selector matches everything. */
function readSelector(input: InputValue): string {
  return input.value === undefined || input.value === '' ? '' : readString(input)
}

function readWatchers(input: InputValue): WatchInput['watchers'] {
  const names = new Set<string>()

  return readList(input, 1, MAX_WATCHERS).map(item => {
    const fields = readFields(item, ['name', 'labelSelector', 'fieldSelector'])
    const name = readString(fields.name)
    if (names.has(name)) throw createInputError(fields.name, `two watchers are named "${name}". Rename one`)
    names.add(name)

    return {
      name,
      labelSelector: readSelector(fields.labelSelector),
      fieldSelector: readSelector(fields.fieldSelector),
    }
  })
}

/** Returns null if the input is empty, which stands for the talk's example. @throws SceneInputError */
export function readWatchInput(value: unknown): WatchInput | null {
  const fields = readFields({ value: value ?? {}, path: '' }, ['resource', 'watchers', 'setup', 'writes'])
  if (Object.values(fields).every(field => field.value === undefined)) return null

  const { resource, watchers, setup, writes } = fields
  const missing = [watchers, writes].find(field => field.value === undefined)
  if (missing) throw createInputError(missing, 'missing. Your own watch needs both watchers and writes')

  return {
    resource: readResource(resource),
    watchers: readWatchers(watchers),
    setup: setup.value === undefined ? [] : readList(setup, 0, MAX_COMMANDS).map(readString),
    writes: readList(writes, 1, MAX_COMMANDS).map(readString),
  }
}

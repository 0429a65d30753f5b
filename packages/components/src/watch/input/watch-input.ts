/** Reads the input of `etcd-watch`: the watchers and kubectl commands of a custom watch. */
import type { InputValue } from '#scenes/input'
import { isObject } from '#cluster/json'
import { createInputError, readFields, readInteger, readList, readString } from '#scenes/input'
import { readFiles } from '../../commands/read-files.ts'
import { EXAMPLE_WATCHERS } from '../script/watch-example-cluster.ts'
import { WATCH_FIELDS } from './watch-props.ts'

/** A resource's plural name, such as `pods` or `endpointslices`. */
export type WatchedResource = string

export const ALL_NAMESPACES = '*'

export interface WatcherInput {
  /** Watchers with the same name share a panel. */
  name: string
  /** Defaults to the component's `resource`. */
  resource?: WatchedResource
  /** Defaults to `default`. `*` watches all namespaces. */
  namespace?: string
  /** As in `app=web,tier!=cache`. */
  labelSelector?: string
  /** As in `spec.nodeName=node-2`. */
  fieldSelector?: string
  /** The writes that it misses, counted from 1. It then resumes from its last `resourceVersion`. */
  offline?: number[]
}

export interface Watcher extends Required<WatcherInput> {
  /** The field that sets its resource, for errors. */
  resourcePath: string
}

export interface WatchInput {
  watchers: Watcher[]
  /** Text by file name. */
  files: Record<string, string>
  setup: string[]
  writes: string[]
  /** Set by the talk's controls: the writes go to the cluster of the talk's example, and any of them may fail. */
  continues?: boolean
  /** The author's captions go by position, so no step is added or left out for the story's sake. */
  hasCaptions?: boolean
}

const MAX_WATCHERS = 4
const MAX_COMMANDS = 6
const WATCHER_FIELDS = ['name', 'resource', 'namespace', 'labelSelector', 'fieldSelector', 'offline'] as const
const RE_NAMESPACE = /^[a-z\d](?:[a-z\d-]*[a-z\d])?$/

/** An empty selector matches everything. */
function readSelector(input: InputValue): string {
  return input.value === undefined || input.value === '' ? '' : readString(input)
}

function readNamespace(input: InputValue): string {
  const { value = 'default' } = input
  if (typeof value === 'string' && (value === ALL_NAMESPACES || RE_NAMESPACE.test(value))) return value

  throw createInputError(input, `${JSON.stringify(value)} is not a namespace. Use a name such as dev, or * for all`)
}

function readOffline(input: InputValue, writeCount: number): number[] {
  if (input.value === undefined) return []
  return readList(input, 0, MAX_COMMANDS).map(item => readInteger(item, 1, writeCount))
}

function readWatchers(input: InputValue, defaultResource: InputValue, writeCount: number): Watcher[] {
  const watchers = readList(input, 1, MAX_WATCHERS).map(item => {
    const fields = readFields(item, WATCHER_FIELDS)
    const name = readString(fields.name)
    const resource = fields.resource.value === undefined ? defaultResource : fields.resource
    return {
      name,
      resource: resource.value === undefined ? 'pods' : readString(resource),
      resourcePath: resource.path,
      namespace: readNamespace(fields.namespace),
      labelSelector: readSelector(fields.labelSelector),
      fieldSelector: readSelector(fields.fieldSelector),
      offline: readOffline(fields.offline, writeCount),
    }
  })

  // Watchers with the same name are one client, which is offline as a whole.
  return watchers.map(watcher => ({
    ...watcher,
    offline: watchers.filter(({ name }) => name === watcher.name).flatMap(({ offline }) => offline),
  }))
}

function readContinuation(value: unknown): WatchInput {
  const fields = readFields({ value, path: '' }, ['continues', 'writes'])
  const watchers = EXAMPLE_WATCHERS.map(({ name }) => ({ name, namespace: ALL_NAMESPACES }))

  return {
    continues: true,
    watchers: readWatchers({ value: watchers, path: 'watchers' }, { value: 'pods', path: 'resource' }, 0),
    files: {},
    setup: [],
    writes: readList(fields.writes, 0, Infinity).map(readString),
  }
}

/** Returns null if the input is empty, which stands for the talk's example. @throws SceneInputError */
export function readWatchInput(value: unknown): WatchInput | null {
  if (isObject(value) && value.continues === true) return readContinuation(value)

  const fields = readFields({ value: value ?? {}, path: '' }, WATCH_FIELDS)
  if (Object.values(fields).every(field => field.value === undefined)) return null

  const missing = [fields.watchers, fields.writes].find(field => field.value === undefined)
  if (missing) throw createInputError(missing, 'missing. Your own watch needs both watchers and writes')

  const writes = readList(fields.writes, 1, MAX_COMMANDS).map(readString)
  return {
    watchers: readWatchers(fields.watchers, fields.resource, writes.length),
    files: readFiles(fields.files),
    setup: fields.setup.value === undefined ? [] : readList(fields.setup, 0, MAX_COMMANDS).map(readString),
    writes,
  }
}

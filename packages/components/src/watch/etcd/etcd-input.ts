import type { InputValue } from '#scenes/input'
import { isObject } from '#cluster/json'
import { createInputError, readFields, readInteger, readList, readString } from '#scenes/input'

export interface EtcdWatcherInput {
  /** Watchers with the same name share a lane. */
  name: string
  key?: string
  /** Instead of `key`. An empty one matches all keys. */
  prefix?: string
  /** The first revision that it asks for, as in `etcdctl watch --rev`. */
  fromRevision?: number
  /** The writes that it misses, counted from 1. It then resumes after its last event. */
  offline?: number[]
}

export interface EtcdWatcher {
  name: string
  key: string
  isPrefix: boolean
  fromRevision?: number
  offline: number[]
}

export interface EtcdInput {
  server: 'etcd'
  watchers: EtcdWatcher[]
  setup: string[]
  writes: string[]
}

const MAX_WATCHERS = 4
const MAX_COMMANDS = 12
const MAX_REVISION = 999_999_999
/** Only at the start, because kubectl can run etcdctl in a pod. */
const RE_ETCDCTL = /^[\s!$]*(?:\w+=\S*\s+)*(?:\w+=\$\()?etcdctl\s/

export const MIXED_INPUT =
  'a watch is either on etcd (key, prefix, etcdctl) or on the API server (resource, selectors, files, kubectl). Use a slide for each'

export function isEtcdInput(value: unknown): boolean {
  if (!isObject(value) || value.continues === true) return false

  const watchers = [value.watchers].flat().filter(isObject)
  const commands = [value.setup, value.writes].flat()
  return (
    watchers.some(({ key, prefix }) => key !== undefined || prefix !== undefined) ||
    commands.some(command => typeof command === 'string' && RE_ETCDCTL.test(command))
  )
}

/** Like `readFields`, but explains why the fields of a watch on the API server are refused. */
function readEtcdFields<Name extends string>(input: InputValue, names: readonly Name[]): Record<Name, InputValue> {
  if (!isObject(input.value)) return readFields(input, names)

  const value = Object.fromEntries(Object.entries(input.value).filter(([, field]) => field !== undefined))
  const mixed = ['resource', 'files', 'namespace', 'labelSelector', 'fieldSelector'].find(name => name in value)
  if (mixed) throw createInputError({ value, path: input.path ? `${input.path}.${mixed}` : mixed }, MIXED_INPUT)

  return readFields({ ...input, value }, names)
}

function readOptionalList(input: InputValue): InputValue[] {
  return input.value === undefined ? [] : readList(input, 0, MAX_COMMANDS)
}

function readWatcher(input: InputValue, writeCount: number): EtcdWatcher {
  const fields = readEtcdFields(input, ['name', 'key', 'prefix', 'fromRevision', 'offline'])
  const { key, prefix, fromRevision } = fields
  const isPrefix = prefix.value !== undefined
  if (isPrefix === (key.value !== undefined))
    throw createInputError(input, `a watcher on etcd needs either key or prefix. For all keys, write prefix: ''`)

  return {
    name: readString(fields.name),
    key: prefix.value === '' ? '' : readString(isPrefix ? prefix : key),
    isPrefix,
    fromRevision: fromRevision.value === undefined ? undefined : readInteger(fromRevision, 1, MAX_REVISION),
    offline: readOptionalList(fields.offline).map(item => readInteger(item, 1, writeCount)),
  }
}

/** @throws SceneInputError */
export function readEtcdInput(value: unknown): EtcdInput {
  const fields = readEtcdFields({ value, path: '' }, ['watchers', 'setup', 'writes'])
  const writes = readOptionalList(fields.writes).map(readString)

  return {
    server: 'etcd',
    watchers: readList(fields.watchers, 1, MAX_WATCHERS).map(item => readWatcher(item, writes.length)),
    setup: readOptionalList(fields.setup).map(readString),
    writes,
  }
}

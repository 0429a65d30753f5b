import type { InputValue } from '#scenes/input'
import { isObject } from '#cluster/json'
import { createInputError, readFields, readInteger, readList, readString } from '#scenes/input'
import { WATCH_FIELDS } from '../input/watch-props.ts'

export interface EtcdWatcherInput {
  /** Watchers with the same name share a panel. */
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
const RE_COMPACTION = /\betcdctl\s.*\bcompact(?:ion)?\b/
const RE_KUBECTL = /^[\s!$]*(?:kubectl|k)\s/
/** The props and the watchers' fields that only a watch on the API server has. */
const API_FIELDS = ['resource', 'files', 'namespace', 'labelSelector', 'fieldSelector']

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
  const mixed = API_FIELDS.find(name => name in value)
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

/** A compaction among kubectl commands is meant to show 410 Gone. @throws SceneInputError */
function refuseCompaction({ setup, writes }: Record<string, unknown>): void {
  const commands = [writes].flat().map(String)
  const index = commands.findIndex(command => RE_COMPACTION.test(command))
  if (index < 0 || ![setup, commands].flat().some(command => RE_KUBECTL.test(String(command)))) return

  throw createInputError(
    { value: commands[index], path: `writes[${index}]` },
    'not modelled: compaction under the API server. For 410 Gone, restart it with "stop api-server" and "start api-server"',
  )
}

/** @throws SceneInputError */
export function readEtcdInput(value: unknown): EtcdInput {
  if (isObject(value)) refuseCompaction(value)

  const names = WATCH_FIELDS.filter(name => !API_FIELDS.includes(name))
  const fields = readEtcdFields({ value, path: '' }, names)
  const writes = readOptionalList(fields.writes).map(readString)

  return {
    server: 'etcd',
    watchers: readList(fields.watchers, 1, MAX_WATCHERS).map(item => readWatcher(item, writes.length)),
    setup: readOptionalList(fields.setup).map(readString),
    writes,
  }
}

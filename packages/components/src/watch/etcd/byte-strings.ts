/** etcd orders keys by their bytes, so the store takes strings with one character per byte. */
import type { KeyRange, KeyValue } from '#cluster/etcd'
import type { KeyState } from './recording-types.ts'
import { getPrefixRangeEnd } from '#cluster/etcd'

export function encodeBytes(text: string): string {
  return Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join('')
}

function decodeBytes(bytes: string): string {
  return new TextDecoder().decode(Uint8Array.from(bytes, char => char.charCodeAt(0)))
}

export function createKeyRange(text: string, isPrefix: boolean): KeyRange {
  const key = encodeBytes(text)
  return isPrefix ? { key: key || '\0', rangeEnd: getPrefixRangeEnd(key) } : { key }
}

export function decodeKeyValue({ key, value, version, lease }: KeyValue): KeyState {
  return {
    key: decodeBytes(key),
    value: version > 0 ? decodeBytes(value as string) : undefined,
    lease: lease === '0' ? undefined : lease,
  }
}

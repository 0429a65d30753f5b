import { describe, expect, it } from 'vitest'
import {
  createEtcdServer,
  serveLeaseGrant,
  serveLeaseRevoke,
  serveLeaseTimeToLive,
  serveRange,
  serveTxn,
} from '../../../src/etcd/server.ts'
import { progressInterval } from '../../../src/etcd/watch.ts'
import { serveDeleteRange, servePut, tickServer } from '../../etcd/call-etcd.ts'
import { callGateway, drainMessages, openWatch, sendWatch } from './gateway.ts'

/** Returns the gateway's error message for an invalid body. */
function getErrorMessage(body: unknown, path = '/v3/kv/range'): unknown {
  const { status, response } = callGateway(createEtcdServer(), path, body, 0)
  expect(status).toBe(400)
  return response.message
}

describe('the JSON gateway', () => {
  it("reports syntax errors with the messages of Go's JSON parser", () => {
    expect(getErrorMessage('{"key":')).toBe('unexpected EOF')
    expect(getErrorMessage('{key: 1}')).toBe("invalid character 'k' looking for beginning of object key string")
    expect(getErrorMessage('{"key" "YQ=="}')).toBe("invalid character '\"' after object key")
    expect(getErrorMessage('{"key": "YQ==" "a"}')).toBe("invalid character '\"' after object key:value pair")
    expect(getErrorMessage('{"compare": [1 2]}', '/v3/kv/txn')).toBe("invalid character '2' after array element")
    expect(getErrorMessage('{"limit": 01}')).toBe("invalid character '1' after object key:value pair")
    expect(getErrorMessage('{"limit": 1.}')).toBe("invalid character '}' after decimal point in numeric literal")
    expect(getErrorMessage('{"keys_only": trUe}')).toBe("invalid character 'U' in literal true (expecting 'u')")
    expect(getErrorMessage('hello')).toBe("invalid character 'h' looking for beginning of value")
    expect(getErrorMessage('')).toBe('etcdserver: key is not provided')
  })

  it("reports invalid fields with protobuf's messages", () => {
    expect(getErrorMessage('[]')).toBe('proto:\u00A0syntax error (line 1:1): unexpected token [')
    expect(getErrorMessage('{"key": 5}')).toBe('proto:\u00A0(line 1:9): invalid value for bytes field key: 5')
    expect(getErrorMessage('{\n "limit": "x"}')).toBe(
      'proto:\u00A0(line 2:11): invalid value for int64 field limit: "x"',
    )
    expect(getErrorMessage('{"limit": 1.5}')).toBe('proto:\u00A0(line 1:11): invalid value for int64 field limit: 1.5')
    expect(getErrorMessage('{"limit": 9223372036854775808}')).toBe(
      'proto:\u00A0(line 1:11): invalid value for int64 field limit: 9223372036854775808',
    )
    expect(getErrorMessage('{"range_end": "?"}')).toBe(
      'proto:\u00A0(line 1:15): invalid value for bytes field rangeEnd: "?"',
    )
    expect(getErrorMessage('{"keys_only": "yes"}')).toBe(
      'proto:\u00A0(line 1:15): invalid value for bool field keysOnly: "yes"',
    )
    expect(getErrorMessage('{"key": "YQ==", "key": "Yg=="}')).toBe('proto:\u00A0(line 1:17): duplicate field "key"')
    expect(getErrorMessage('{"compare": {}}', '/v3/kv/txn')).toBe(
      'proto:\u00A0syntax error (line 1:13): unexpected token {',
    )
    expect(getErrorMessage('{"compare": [{"version": 1, "mod_revision": 2}]}', '/v3/kv/txn')).toBe(
      'proto:\u00A0(line 1:29): ' +
        'error parsing "mod_revision", oneof etcdserverpb.Compare.target_union is already set',
    )
  })

  it('accepts every protobuf encoding of numbers, names and bytes', () => {
    const server = createEtcdServer()
    servePut(server, { key: 'a>?', value: '1' })
    for (const body of [
      '{"key": "YT4/", "limit": "1"}',
      '{"key": "YT4_", "limit": 1e0}',
      '{"key": "YT4_", "rangeEnd": "", "limit": 10.0e-1, "unknown": {}}',
      '{"key": "YT4/", "sort_order": 1, "sort_target": "NOBODY", "limit": null}',
    ]) {
      expect(callGateway(server, '/v3/kv/range', body, 0).response.count, body).toBe('1')
    }
    expect(getErrorMessage('{"key": "YQ==", "sort_order": 9}')).toBe('etcdserver: invalid sort option')
  })

  it('returns 404 for unknown paths and 501 for unmodelled ones', () => {
    expect(callGateway(createEtcdServer(), '/v3/kv/nothing', {}, 0)).toEqual({
      status: 404,
      response: { code: 5, message: 'Not Found' },
    })
    expect(callGateway(createEtcdServer(), '/v2/keys', {}, 0).status).toBe(404)
    expect(callGateway(createEtcdServer(), '/v3/auth/enable', {}, 0)).toEqual({
      status: 501,
      response: { code: 12, message: 'not modelled: /v3/auth/enable' },
    })
  })

  it('sends progress only when the whole stream is synced and has reached its start', () => {
    const server = createEtcdServer()
    const key = btoa('a')
    openWatch(server, 's', { create_request: { key } }, 0)
    expect(sendWatch(server, 's', { progress_request: {} })).toMatchObject([
      { result: { watch_id: '-1', header: { revision: '1' } } },
    ])
    sendWatch(server, 's', { create_request: { key, start_revision: 3 } })
    expect(sendWatch(server, 's', { progress_request: {} })).toEqual([])
    servePut(server, { key: 'b' })
    servePut(server, { key: 'b' })
    expect(sendWatch(server, 's', { progress_request: {} })).toMatchObject([
      { result: { watch_id: '-1', header: { revision: '3' } } },
    ])
    expect(openWatch(server, 'none', { progress_request: {} }, 0)).toEqual([])
  })

  it('sends requested progress every ten minutes, unless there was an event', () => {
    const server = createEtcdServer()
    const key = btoa('a')
    openWatch(server, 's', { create_request: { key, progress_notify: true } }, 0)
    openWatch(server, 'silent', { create_request: { key } }, 0)
    tickServer(server, progressInterval)
    expect(drainMessages(server, 's')).toMatchObject([{ result: { header: { revision: '1' } } }])
    servePut(server, { key: 'a' })
    tickServer(server, 2 * progressInterval)
    expect(drainMessages(server, 's')).toMatchObject([{ result: { events: [{ kv: { key } }] } }])
    tickServer(server, 3 * progressInterval)
    expect(drainMessages(server, 's')).toMatchObject([{ result: { header: { revision: '2' } } }])
    expect(drainMessages(server, 'silent')).toHaveLength(1)
  })

  it('still sends a deletion at exactly the compaction revision', () => {
    const server = createEtcdServer()
    const key = btoa('a')
    servePut(server, { key: 'a' })
    serveTxn(server, { success: [{ deleteRange: { key: 'a' } }] })
    servePut(server, { key: 'b' })
    callGateway(server, '/v3/kv/compaction', { revision: 3 }, 0)
    expect(openWatch(server, 's', { create_request: { key, start_revision: 3, prev_kv: true } }, 0)).toMatchObject([
      { result: { created: true } },
      { result: { events: [{ type: 'DELETE', kv: { key, mod_revision: '3' } }] } },
    ])
    callGateway(server, '/v3/kv/compaction', { revision: 4 }, 0)
    expect(server.store.keys).toEqual(['b'])
  })

  it('batches missed events into messages of 1,000 revisions', () => {
    const server = createEtcdServer()
    for (let i = 0; i < 2500; i++) servePut(server, { key: 'a', value: String(i) })
    const [, ...messages] = openWatch(server, 's', { create_request: { key: btoa('a'), start_revision: 1 } }, 0) as {
      result: { events: object[] }
    }[]
    expect(messages.map(({ result }) => result.events.length)).toEqual([1000, 1000, 500])
  })

  it('detaches a key from its lease when it is deleted or put without it', () => {
    const server = createEtcdServer()
    const keys = () => serveLeaseTimeToLive(server, { id: '7', keys: true }, 0).keys
    serveLeaseGrant(server, { id: '7', ttl: 60 }, 0)
    for (const key of ['a', 'b', 'c']) servePut(server, { key, lease: '7' })
    expect(keys()).toEqual(['a', 'b', 'c'])
    serveDeleteRange(server, { key: 'a' })
    servePut(server, { key: 'b' })
    expect(keys()).toEqual(['c'])
    servePut(server, { key: 'a' })
    serveLeaseRevoke(server, { id: '7' })
    expect(server.store.revision).toBe(8)
    expect(serveRange(server, { key: 'a', rangeEnd: 'd' }).kvs.map(({ key }) => key)).toEqual(['a', 'b'])
  })

  it('serializes an object value as JSON', () => {
    const server = createEtcdServer()
    const value = { kind: 'Pod' }
    servePut(server, { key: 'a', value })
    expect(serveRange(server, { key: 'a' }).kvs[0]!.value).toBe(value)
    expect(callGateway(server, '/v3/kv/range', { key: btoa('a') }, 0).response.kvs).toMatchObject([
      { value: btoa('{"kind":"Pod"}') },
    ])
  })
})

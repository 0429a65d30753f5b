import dgram from 'node:dgram'
import { EventEmitter } from 'node:events'
import { syncBuiltinESMExports } from 'node:module'
import os from 'node:os'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { formatRemoteInstructions } from '../../src/slidev/guard/remote-access.ts'

/** Like Node's socket on a machine without a default route. */
class UnroutedSocket extends EventEmitter {
  address = () => ({ address: '0.0.0.0' })
  close = () => {}
  connect(_port: number, _host: string, callback?: (error: Error) => void): void {
    const error = new Error('connect ENETUNREACH')
    setImmediate(() => (callback ? callback(error) : this.emit('error', error)))
  }
}

const networkInterfaces = vi.fn()

beforeEach(() => {
  vi.spyOn(dgram, 'createSocket').mockImplementation(() => new UnroutedSocket() as never)
  vi.spyOn(os, 'networkInterfaces').mockImplementation(networkInterfaces)
  syncBuiltinESMExports()
})

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

const LOOPBACK = { address: '127.0.0.1', family: 'IPv4', internal: true }

it('says that a phone can’t connect without a network, instead of printing a QR code', async () => {
  networkInterfaces.mockReturnValue({ lo: [LOOPBACK] })
  const text = await formatRemoteInstructions(3030, 'secret')
  expect(text).toContain('not connected to a network')
  expect(text).not.toContain('http')
})

it('uses the address of a network without a gateway, such as the laptop’s own hotspot', async () => {
  const hotspot = { address: '10.42.0.1', family: 'IPv4', internal: false }
  networkInterfaces.mockReturnValue({ lo: [LOOPBACK], wlan: [hotspot] })
  expect(await formatRemoteInstructions(3030, 'secret')).toContain('http://10.42.0.1:3030/entry?password=secret')
})

import { EventEmitter } from 'node:events'
import { afterAll, expect, it, vi } from 'vitest'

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

// Test files share a module cache, so reset it before and after mocking.
vi.resetModules()
vi.doMock('node:dgram', () => ({ createSocket: () => new UnroutedSocket() }))
vi.doMock('node:os', () => ({ networkInterfaces }))
const { formatRemoteInstructions } = await import('../../src/slidev/guard/remote-access.ts')
afterAll(() => {
  vi.doUnmock('node:dgram')
  vi.doUnmock('node:os')
  vi.resetModules()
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

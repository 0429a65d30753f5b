import type { ResolveHookSync } from 'node:module'
import { createSocket } from 'node:dgram'
import module from 'node:module'
import { networkInterfaces } from 'node:os'
import { renderUnicodeCompact } from 'uqr'

/**
 * The address of this machine on the network that leads out of it.
 * A datagram socket tells it once it has a goal, and sends nothing.
 */
async function ownAddress(): Promise<string | undefined> {
  const socket = createSocket('udp4')
  try {
    await new Promise<void>((resolve, reject) => socket.once('error', reject).connect(9, '192.0.2.1', resolve))
    return socket.address().address
  }
  catch {
    return Object.values(networkInterfaces())
      .flat()
      .find(details => details?.family === 'IPv4' && !details.internal)
      ?.address
  }
  finally {
    socket.close()
  }
}

/**
 * Keeps Slidev from asking a server on the internet for this machine's public address, which no phone in the room
 * needs.
 */
export function stayHere(): void {
  // Needs nothing around it: Node 20 takes it as text.
  const resolve: ResolveHookSync = (specifier, context, next) =>
    specifier === 'public-ip'
      ? {
          url: 'data:text/javascript,export const publicIpv4 = async () => undefined',
          format: 'module',
          shortCircuit: true,
        }
      : next(specifier, context)
  if (module.registerHooks)
    module.registerHooks({ resolve })
  else
    module.register(`data:text/javascript,${encodeURIComponent(`export const resolve = ${resolve}`)}`)
}

/**
 * What the terminal says to whoever wants to step the talk on from a phone:
 * password, address, and both as a code for its camera.
 */
export async function phoneInvitation(port: number, password: string): Promise<string> {
  const address = await ownAddress()
  if (address === undefined)
    return `  password  ${password}\n  This machine is in no network: a phone can't reach it.\n`
  const url = `http://${address}:${port}/entry?password=${encodeURIComponent(password)}`
  return `  password  ${password}\n  phone     ${url}\n\n${renderUnicodeCompact(url).replace(/^/gm, '  ')}\n`
}

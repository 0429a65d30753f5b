/** `kubectl exec -it POD -- sh`, through the WebSocket that kubectl opens. */
import { Buffer } from 'node:buffer'
import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import { runKubectl } from '#cluster/kubectl'
import { connect, startCluster } from '#cluster/simulation'
import { serveCluster } from '../src/server/serve.ts'
import { CHANNEL } from '../src/server/websocket-channels.ts'
import { createOnDemandApi, onDemandClock, settleCluster } from './kubectl-session.ts'

async function typeInShell(lines: string[]) {
  const cluster = startCluster({ nodes: 1 })
  const { api, stop } = createOnDemandApi(cluster, connect(cluster))
  expect(await runKubectl('run box --image=busybox -- sleep infinity', api, () => {})).toBe(0)
  stop()
  settleCluster(cluster)
  const { url, certificate, token, close } = await serveCluster(cluster, { clock: onDemandClock })
  onTestFinished(close)

  const path = '/api/v1/namespaces/default/pods/box/exec?command=sh&stdin=true&tty=true'
  const socket = new WebSocket(`${url}${path}`, 'v5.channel.k8s.io', {
    ca: certificate,
    headers: { authorization: `Bearer ${token}` },
  })
  const channels: string[] = []
  socket.on('message', (bytes: Buffer) => (channels[bytes[0]!] = `${channels[bytes[0]!] ?? ''}${bytes.subarray(1)}`))
  await once(socket, 'open')
  socket.send(Buffer.concat([Buffer.from([CHANNEL.input]), Buffer.from(`${lines.join('\r')}\r`)]))
  await once(socket, 'close')

  return { output: channels[CHANNEL.output], status: JSON.parse(channels[CHANNEL.status]!) }
}

it('keeps the working directory and variables between lines, but not those of a subshell', async () => {
  const { output, status } = await typeInShell(['cd /tmp', 'A=1', "sh -c 'cd /; A=2'", 'echo $A in $(pwd)', 'exit'])

  expect(output).toContain('\r\n1 in /tmp\r\n/tmp # ')
  expect(status.status).toBe('Success')
})

it('survives a syntax error, and reports the code of `exit`', async () => {
  const { output, status } = await typeInShell(['cd /tmp', 'echo "', 'pwd', 'exit 2'])

  expect(output).toContain('\r\n/tmp\r\n')
  expect(status.details.causes).toEqual([{ reason: 'ExitCode', message: '2' }])
})

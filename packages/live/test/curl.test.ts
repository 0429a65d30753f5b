import type { Simulation } from '#cluster/simulation'
import { expect, it } from 'vitest'
import { splitWords } from '#cluster/kubectl'
import { list, operate } from '#cluster/simulation'
import { running } from '#scenes/script'
import { runCurl } from '../src/curl.ts'

const runCurlLine = (cluster: Simulation, line: string, chance: number) =>
  runCurl(cluster, splitWords(line).slice(1), chance)

const cluster = running({ serviceType: 'NodePort' })
const pods = list(cluster, 'pods').map(({ metadata }) => metadata.name)

it('names the responding pod for a Service name, cluster IP or node port', () => {
  const { clusterIP } = list<{ spec: { clusterIP: string } } & ReturnType<typeof list>[number]>(
    cluster,
    'services',
  ).find(({ metadata }) => metadata.name === 'web')!.spec
  for (const target of ['web', 'http://web.default.svc.cluster.local/', clusterIP, '10.0.0.11:30080']) {
    const answered = [0, 0.5, 0.99].map(
      chance => runCurlLine(cluster, `curl ${target}`, chance).lines.join('\n').split(' ')[0],
    )
    expect(answered.toSorted(), target).toEqual(pods.toSorted())
  }
})

it('prints the matching iptables rules with -v', () => {
  const { lines } = runCurlLine(cluster, 'curl -v web', 0)
  expect(lines.join('\n')).toMatch(/-A KUBE-SERVICES .*\n(?:.*-A KUBE-SVC-\w+ .*\n)+.*-A KUBE-SEP-\w+ .*DNAT/)
})

it('prints the response as curl in a container would', () => {
  expect(runCurlLine(cluster, 'curl web', 0).lines).toContain('<title>Welcome to nginx!</title>')
  expect(runCurlLine(cluster, 'curl -s -o /dev/null -w "%{http_code}" web/none', 0).lines).toEqual(['404'])
  const { metadata, status } = list<{ status: { podIP: string } } & ReturnType<typeof list>[number]>(
    cluster,
    'pods',
  ).at(-1)!
  expect(runCurlLine(cluster, `curl ${status.podIP}`, 0).lines[0]).toBe(
    `${metadata.name} answers, at ${status.podIP}:80`,
  )
})

it("fails with curl's error messages", () => {
  expect(runCurlLine(cluster, 'curl shop', 0)).toEqual({
    lines: ['curl: (6) Could not resolve host: shop'],
    isError: true,
  })
  expect(runCurlLine(cluster, 'curl 10.0.0.11:81', 0).lines[0]).toMatch(
    /^curl: \(7\) Failed to connect to 10.0.0.11 port 81 /,
  )
  expect(runCurlLine(cluster, 'curl', 0).lines[0]).toMatch(/^curl: specify a Service/)
})

it('reaches the pods while kube-proxy is stopped', () => {
  operate(cluster, { op: 'stop', actor: 'kube-proxy/node-1' })
  expect(runCurlLine(cluster, 'curl web', 0).isError).toBe(false)
})

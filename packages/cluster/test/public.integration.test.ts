import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import { startCluster } from '../src/index.ts'

const page = readFileSync(new URL('../README.md', import.meta.url), 'utf8')
const [, example = ''] = /^```js\n([\s\S]*?)^```/m.exec(page) ?? []

describe('podium-slides/cluster', () => {
  it('prints the output shown in its README example in plain Node', () => {
    const program = example.replace('podium-slides/cluster', new URL('../../../bin/cluster.js', import.meta.url).href)
    const printed = execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' })
    const expected = [...example.matchAll(/^console\.log\(.*\) \/\/ (.*)$/gm)].map(([, text]) => text)
    expect(expected.length).toBeGreaterThan(2)
    expect(printed.split('\n').filter(Boolean)).toEqual(expected)
  })

  it('advances time while a command waits, and times out an endless one', async () => {
    const cluster = startCluster({ nodes: 1 })
    const startTime = cluster.now
    await cluster.kubectl('kubectl create deployment web --image=nginx')
    expect((await cluster.kubectl('rollout status deployment/web')).output).toContain('successfully rolled out')
    const { output } = await cluster.kubectl('get pods -w')
    expect(output).toContain('Running')
    expect(cluster.now - startTime).toBeGreaterThan(600_000)
  })

  it("reports each message's sender and receiver, and lists valid names in errors", async () => {
    const cluster = startCluster()
    const { from, to, at } = cluster.step()
    expect([from, to].join(' ')).toMatch(/kube|etcd/)
    expect(at).toBe(cluster.now)
    expect(() => cluster.stop('node-9')).toThrow(
      /^node-9: there is no such node or program; there are .*kube-scheduler/,
    )
  })
})

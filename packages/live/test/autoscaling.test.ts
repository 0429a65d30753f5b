import type { ClusterRun } from '../src/cluster-run.ts'
import { beforeAll, describe, expect, it } from 'vitest'
import { checkpoint } from '#cluster/checkpoint'
import { listLoads } from '#cluster/simulation'
import { running } from '#scenes/script'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { advanceRun, createRun, seekRun, syncRun } from '../src/cluster-run.ts'
import { createLink } from '../src/create-link.ts'
import { runCommand } from '../src/exercises/headless.ts'
import { openLink } from '../src/open-link.ts'

const base = createRun(DEFAULT_CHECKPOINT, checkpoint(running()))
const createTestRun = () => createRun(DEFAULT_CHECKPOINT, checkpoint(base.cluster))

/** Runs the lines, and returns the output of the last one with single spaces. */
async function type(run: ClusterRun, ...lines: string[]): Promise<string> {
  let printed = ''
  for (const line of lines) printed = (await runCommand(run, line)).printed
  return printed.replaceAll(/ +/g, ' ')
}

const AUTOSCALE = 'kubectl autoscale deployment shop --max=8 --cpu=50%'
const GET_REPLICAS = 'kubectl get deployment shop -o jsonpath={.spec.replicas}'
const TOP = "kubectl top pods -l app=shop --no-headers | awk '{print $2}'"

beforeAll(() =>
  type(
    base,
    'kubectl delete deployment web',
    'kubectl create deployment shop --image=nginx',
    'kubectl set resources deployment shop --requests=cpu=500m',
    'kubectl rollout status deployment shop',
  ),
)

describe('an autoscaler', () => {
  it('follows the load up at once, and down after five minutes, without a warning', async () => {
    const run = createTestRun()
    expect(await type(run, AUTOSCALE, 'sleep 20', 'kubectl get hpa')).toContain('cpu: 0%/50% 1 8 1')
    expect(await type(run, 'load shop 1.5', 'sleep 45', 'kubectl get hpa')).toContain('cpu: 50%/50% 1 8 6')
    expect(await type(run, TOP)).toBe(Array.from({ length: 6 }).fill('250m').join('\n'))

    await type(run, 'load shop 0')
    advanceRun(run, run.cluster.now + 270_000)
    expect(await type(run, 'kubectl describe hpa shop')).toMatch(
      /request\): 0% \(0\) \/ 50%.*6 current \/ 6 desired.*AbleToScale True ScaleDownStabilized/s,
    )
    const described = await type(run, 'sleep 30', 'kubectl describe hpa shop')
    expect(described.match(/New size: \d+/g)).toEqual(['New size: 4', 'New size: 6', 'New size: 1'])
    expect(described).not.toContain('Warning')
  })

  it('follows its behavior', async () => {
    const run = createTestRun()
    const behavior = {
      scaleDown: { stabilizationWindowSeconds: 0, policies: [{ type: 'Pods', value: 1, periodSeconds: 60 }] },
    }
    await type(run, AUTOSCALE, `kubectl patch hpa shop -p '${JSON.stringify({ spec: { behavior } })}'`)
    expect(await type(run, 'load shop 1.5', 'sleep 5', GET_REPLICAS)).toBe('5')
    expect(await type(run, 'sleep 90', 'load shop 0', 'sleep 30', GET_REPLICAS)).toBe('5')
    expect(await type(run, 'sleep 60', GET_REPLICAS)).toBe('4')
  })

  it.each([
    ['--cpu=250m', [], /New size: 4; reason: cpu resource above target/],
    ['--cpu-percent=50', ['kubectl set resources deploy shop --requests=cpu=0'], /FailedGetResourceMetric/],
    ['--memory=50%', [], /ScalingActive False FailedGetResourceMetric .*not modelled: metrics other than/],
    ['--cpu=50% --memory=50%', [], /ScalingActive True.*New size: 4/s],
    ['--name=other', [AUTOSCALE], /ScalingActive False AmbiguousSelector/],
  ])('with %s after %j', async (flags, before, expected) => {
    const lines = [...before, `kubectl autoscale deploy shop --max=8 ${flags}`, 'load shop 1', 'sleep 15']
    expect(await type(createTestRun(), ...lines, 'kubectl describe hpa')).toMatch(expected)
  })

  it('reports a container without a request', async () => {
    const lines = ['kubectl create deploy bare --image=nginx', 'kubectl autoscale deploy bare --max=3', 'sleep 15']
    expect(await type(createTestRun(), ...lines, 'kubectl describe hpa')).toMatch(
      /<unknown> \/ 80%.*failed to get cpu utilization: missing request for cpu in container nginx of Pod bare-/s,
    )
  })

  it('rejects bounds that contradict each other', async () => {
    const patch = `kubectl patch hpa shop -p '{"spec":{"minReplicas":9}}'`
    expect(await type(createTestRun(), AUTOSCALE, patch)).toContain('spec.maxReplicas: Invalid value: 8')
  })
})

describe('kubectl top', () => {
  it('shows a pod throttled by its limit or its node', async () => {
    const run = createTestRun()
    const node = await type(run, 'kubectl get pods -o jsonpath={.items[0].spec.nodeName}')
    const cpus = await type(run, `kubectl get node ${node} -o jsonpath={.status.allocatable.cpu}`)
    expect(await type(run, 'load shop 1000', TOP)).toBe(`${cpus}000m`)
    expect(await type(run, 'kubectl set resources deploy shop --limits=cpu=700m', 'sleep 10', TOP)).toBe('700m')
  })

  it('shows no value that is not measured', async () => {
    const run = createTestRun()
    expect(await type(run, 'kubectl run box --image=nginx', 'sleep 10', 'kubectl top pods')).toMatch(
      /^NAME CPU\(cores\) MEMORY\(bytes\)\nbox <unknown> <unknown>\nshop-\S+ 0m <unknown>$/,
    )
    expect(await type(run, 'kubectl top nodes')).toMatch(/^not modelled: /)
  })
})

describe('load', () => {
  const load = { namespace: 'default', name: 'shop', milliCpu: 500 }

  it.each(['shop 0.5', 'shop .5', 'deployment/shop 500m'])('accepts %s', async args => {
    const run = createTestRun()
    expect(await type(run, `load ${args}`)).toBe('')
    expect(listLoads(run.cluster)).toEqual([load])
  })

  it.each([
    ['load shop', /^usage: load/],
    ['load shop -1', /not a number of CPUs/],
    ['load shop 1Gi', /not a number of CPUs/],
    ['load shop 1001', /not a number of CPUs/],
    ['load sts/shop 1', /^not modelled/],
    ['kubectl config set-context --current --namespace=dev >/dev/null; load shop 1', /no Deployment "shop" in .* dev$/],
  ])('rejects %s', async (line, message) => {
    expect(await runCommand(createTestRun(), line)).toEqual({ printed: expect.stringMatching(message), isError: true })
  })

  it('outlasts the API server, travels to other windows and in links, and rewinds', async () => {
    const run = createTestRun()
    expect(await type(run, 'load shop 500m', 'stop api-server', 'start api-server', TOP)).toBe('500m')

    const other = createTestRun()
    syncRun(other, { history: run.history, now: run.cluster.now })
    expect(listLoads(other.cluster)).toEqual([load])

    for (const isBrief of [false, true]) {
      const opened = await openLink((await createLink(run, { cards: [], actors: [] }, isBrief))!)
      expect(typeof opened === 'string' ? opened : await type(opened.run, TOP)).toBe('500m')
    }

    seekRun(run, base.cluster.now)
    expect(listLoads(run.cluster)).toEqual([])
  })
})

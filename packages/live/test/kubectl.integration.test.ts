import type { KubectlApi } from '#cluster/kubectl'
import type { Simulation } from '#cluster/simulation'
import type { SessionCommand } from './kubectl-session.ts'
import type { CommandResult } from './real-kubectl.ts'
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { checkpoint } from '#cluster/checkpoint'
import { commands, runKubectl, usages } from '#cluster/kubectl'
import { connect } from '#cluster/simulation'
import { serveCluster } from '../src/server/serve.ts'
import {
  createOnDemandApi,
  createTestCluster,
  normalizeOutput,
  onDemandClock,
  session,
  settleCluster,
} from './kubectl-session.ts'
import { normalizeKubectlVersion } from './kubectl-versions.ts'
import { createKubectlRunner, hasKubectl, RE_READ, runSessionWithKubectl } from './real-kubectl.ts'

const recorded: CommandResult[] = JSON.parse(
  readFileSync(new URL('../../../tests/fixtures/kubectl/session.json', import.meta.url), 'utf8'),
)

async function runBuiltinKubectl(api: KubectlApi, { line, input }: SessionCommand): Promise<CommandResult> {
  const printed = { line, output: '', errors: '', code: 0 }
  printed.code = await runKubectl(input ? `${line}\n${input}` : line, api, (text, isError) => {
    printed[isError ? 'errors' : 'output'] += `${text}\n`
  })
  return printed
}

function normalizeResult({ output, errors, ...rest }: CommandResult) {
  return {
    ...rest,
    output: normalizeOutput(normalizeKubectlVersion(output)),
    errors: normalizeOutput(normalizeKubectlVersion(errors)),
  }
}

describe('the built-in kubectl matches the recorded output of the real one', () => {
  const cluster = createTestCluster()
  const { api } = createOnDemandApi(cluster, connect(cluster))

  it('has a recording of each command', () => {
    expect(recorded.map(({ line }) => line)).toEqual(session.map(({ line }) => line))
  })

  // Order matters: each command depends on the earlier ones.
  it.each(session.map((typed, index) => [index + 1, typed.line, typed] as const))('%i %s', async (number, _, typed) => {
    settleCluster(cluster)
    expect(normalizeResult(await runBuiltinKubectl(api, typed))).toEqual(normalizeResult(recorded[number - 1]!))
  })
})

it.each([
  ['scael deploy/web', 'error: unknown command "scael" for "kubectl"\n\nDid you mean this?\n\tscale\n'],
  ['desc pods', 'error: unknown command "desc" for "kubectl"\n\nDid you mean this?\n\tdescribe\n'],
  ['whatever', 'error: unknown command "whatever" for "kubectl"\n'],
])('reports a mistyped command like the real kubectl: %s', async (line, errors) => {
  const cluster = createTestCluster()
  expect(
    await runBuiltinKubectl(createOnDemandApi(cluster, connect(cluster)).api, { line } as SessionCommand),
  ).toMatchObject({ errors, code: 1 })
})

it('answers a request for the scale subresource as a table with "not modelled"', async () => {
  const cluster = createTestCluster()
  const { api, stop } = createOnDemandApi(cluster, connect(cluster))
  await runBuiltinKubectl(api, { line: 'create deployment web --image=nginx' })
  const { body } = await api.ask({
    method: 'GET',
    path: '/apis/apps/v1/namespaces/default/deployments/web/scale',
    headers: { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' },
  })
  stop()
  expect(body).toMatchObject({ message: 'not modelled: the scale subresource as a table. Use -o yaml' })
})

describe('help in the built-in kubectl', () => {
  const cluster = createTestCluster()
  const { api } = createOnDemandApi(cluster, connect(cluster))

  it.each(['kubectl', 'kubectl help', 'k --help'])('lists the available commands: %s', async line => {
    const { output, code } = await runBuiltinKubectl(api, { line })
    expect(code).toBe(0)
    const possible = Object.keys(commands)
      .map(name => name.split(' ')[0]!)
      .filter(name => !['exec', 'port-forward', 'edit'].includes(name))
    for (const name of possible) expect(output).toContain(name)
  })

  it('prints help instead of running the command', async () => {
    const { output } = await runBuiltinKubectl(api, { line: 'kubectl delete nodes --all --help' })
    expect(output).toContain('Usage: kubectl delete')
    expect((await runBuiltinKubectl(api, { line: 'kubectl get nodes' })).output).toContain('node-1')
  })

  describe('shows a working example for each command', () => {
    const withWeb = createTestCluster()
    const before: Record<string, string> = {
      'rollout undo': usages['set image']![1],
      'rollout resume': usages['rollout pause']![1],
    }
    const ready = ['create deploy web --image=nginx', 'expose deploy web --port=80', 'rollout status deploy web']
    const namespace = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n'

    beforeAll(async () => {
      const { api, stop } = createOnDemandApi(withWeb, connect(withWeb))
      for (const line of ready) await runBuiltinKubectl(api, { line })
      stop()
    })

    it.each(Object.entries(usages))('%s', async (name, [, example]) => {
      const copy = checkpoint(withWeb)
      const { api, stop } = createOnDemandApi(copy, connect(copy))
      const help = await runBuiltinKubectl(api, { line: `kubectl ${name} --help` })
      expect(help).toMatchObject({ output: expect.stringContaining(`Example: kubectl ${example}\n`), code: 0 })
      if (before[name]) await runBuiltinKubectl(api, { line: before[name] })
      const input = name === 'apply' ? namespace : undefined
      expect(await runBuiltinKubectl(api, { line: `kubectl ${example}`, input })).toMatchObject({ code: 0 })
      stop()
    })
  })

  it.each(['rollout', 'rollout --help', 'help rollout'])('lists the subcommands: %s', async line => {
    const output = expect.stringMatching(/^Usage: kubectl rollout COMMAND\nCommands: .*\bundo\b/)
    expect(await runBuiltinKubectl(api, { line })).toMatchObject({ output, code: 0 })
  })

  it('describes a Service without endpoints', async () => {
    await runBuiltinKubectl(api, { line: 'kubectl create service clusterip nobody --tcp=80' })
    settleCluster(cluster)
    const { output } = await runBuiltinKubectl(api, { line: 'kubectl describe service nobody' })
    expect(output).toMatch(/^Endpoints: +$/m)
  })

  it('sets container resource requests', async () => {
    await runBuiltinKubectl(api, { line: 'create deployment hungry --image=nginx' })
    const set = (cpu: string) =>
      runBuiltinKubectl(api, { line: `set resources deployment hungry --requests=cpu=${cpu}` })
    expect((await set('six')).errors).toMatch(/^error: quantities must match/)
    expect((await set('6')).output).toBe('deployment.apps/hungry resource requirements updated\n')
    expect((await runBuiltinKubectl(api, { line: 'describe deployment hungry' })).output).toMatch(
      /Requests:\n +cpu: +6$/m,
    )
  })

  it.each([
    ['set image web nginx', 'error: the server doesn\'t have a resource type "web"\n'],
    ['set image deployment web nginx', 'Error from server (NotFound): deployments.apps "web" not found\n'],
    ['set nothing', 'error: unknown command "nothing" for "kubectl set"\n'],
  ])('reports the first error: %s', async (line, errors) => {
    expect(await runBuiltinKubectl(api, { line })).toMatchObject({ errors, code: 1 })
  })

  it('prints the control plane URL', async () => {
    expect((await runBuiltinKubectl(api, { line: 'kubectl cluster-info' })).output).toBe(
      'Kubernetes control plane is running at https://10.96.0.1:443\n',
    )
  })
})

describe.skipIf(!hasKubectl)(
  'a real kubectl and the built-in one on the same cluster (needs kubectl 1.34)',
  { tags: 'full' },
  () => {
    it('print identical output at the same moment', async () => {
      const pairs: [page: CommandResult, real: CommandResult][] = []
      const compareRead = async (printed: CommandResult, cluster: Simulation) => {
        if (!RE_READ.test(printed.line)) return
        const { api, stop } = createOnDemandApi(cluster, connect(cluster))
        pairs.push([await runBuiltinKubectl(api, printed), printed])
        stop()
      }
      const outputs = await runSessionWithKubectl(compareRead)
      expect(pairs.length).toBeGreaterThan(40)
      expect(pairs.map(([page]) => page)).toEqual(pairs.map(([, real]) => real))
      expect(outputs.map(normalizeResult), 'packages/live/test/record-kubectl.ts records them again').toEqual(
        recorded.map(normalizeResult),
      )
    }, 300_000)

    it.each([
      ['auth can-i delete pods --as alice', '', /^no$/m],
      ['get things', '', /^error: the server doesn't have a resource type "things"$/m],
      [
        'apply -f -',
        'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec: { replicsa: 3 }\n',
        /strict decoding error: unknown field "spec.replicsa"/,
      ],
    ])(
      'serves %s to a real kubectl',
      async (line, input, answer) => {
        const served = await serveCluster(createTestCluster(), { clock: onDemandClock })
        const kubectl = createKubectlRunner(served)
        try {
          const { output, errors } = await kubectl.run({ line, input })
          expect(output + errors).toMatch(answer)
        } finally {
          kubectl.close()
          await served.close()
        }
      },
      60_000,
    )
  },
)

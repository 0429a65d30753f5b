import type { Pod } from '#cluster/objects'
import type { Simulation, TracedMessage } from '#cluster/simulation'
/**
 * Replays the talk's lab on one three-node cluster and checks the output printed in the articles. After changing the
 * lab, copy this test's received output into snippets/ and both articles.
 */
import type { CommandEffects } from '../../../talk/components/lab/sessions.ts'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { describe, expect, it } from 'vitest'
import { isPodReady as isReadyPod } from '#cluster/controllers'
import { runKubectl } from '#cluster/kubectl'
import { connect, createFromManifest, list, pass, startCluster } from '#cluster/simulation'
import { serveCluster } from '../../../packages/live/src/server/serve.ts'
import { createOnDemandApi, onDemandClock } from '../../../packages/live/test/kubectl-session.ts'
import { normalizeKubectlVersion } from '../../../packages/live/test/kubectl-versions.ts'
import { createKubectlRunner, hasKubectl } from '../../../packages/live/test/real-kubectl.ts'
import { LAB_SESSIONS } from '../../../talk/components/lab/sessions.ts'

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')

/** Time for the presenter to explain each command. */
const COMMAND_GAP_MS = 20_000

interface Exchange {
  command: string
  answer: string
}

/** In execution order. The last one is in the main talk. */
const SECTION_IDS = ['lab-apply', 'lab-delete', 'lab-image', 'lab-mend', 'lab-drain', 'lab-cluster']

function readLab(language: string): Exchange[] {
  const sections = read(`talk/article/introducing-kubernetes-architecture.${language}.md`).split(/^(?=#+ )/m)
  const lab = SECTION_IDS.map(id => sections.find(section => section.split('\n', 1)[0]!.includes(`{#${id}}`))).join('')
  return [...lab.matchAll(/^<<< \S*(snippets\/.*\.console)$/gm)].flatMap(([, file = '']) =>
    read(file)
      .split(/^\$ kubectl /m)
      .slice(1)
      .map(exchange => {
        const end = exchange.indexOf('\n')
        return { command: exchange.slice(0, end), answer: exchange.slice(end + 1).trimEnd() }
      }),
  )
}

/** The talk's Deployment without its requests, as in the workshop: a laptop can't provide six CPUs. */
const manifest = read('snippets/workshop.yaml')

/** Three nodes with minikube's names, plus the DNS Service that an installer creates. */
function startMinikubeCluster(): Simulation {
  const cluster = startCluster({
    nodes: ['minikube', 'minikube-m02', 'minikube-m03'].map(node => ({ node })),
    drawn: {
      names: {
        'web-7887448d46-': ['fvqk5', '8xgrh', 'bhr6v', 'n4r6l', 'mkhjv', 'w795p', 'k7qlt'],
        'web-57958fdcd-': ['6tj7m'],
      },
    },
  })
  createFromManifest(
    cluster,
    `
apiVersion: v1
kind: Service
metadata: { name: kube-dns, namespace: kube-system, labels: { k8s-app: kube-dns, kubernetes.io/cluster-service: "true", kubernetes.io/name: CoreDNS } }
spec: { selector: { k8s-app: kube-dns }, ports: [{ name: dns, port: 53, protocol: UDP }] }
`,
  )
  return cluster
}

/** Summarizes which components acted according to the trace, and which pods exist now. */
function summarizeActivity(messages: TracedMessage[], cluster: Simulation): CommandEffects {
  const requests = messages
    .filter(({ kind, to }) => kind === 'Request' && to === 'kube-apiserver')
    .map(({ from, summary }) => ({
      from,
      verb: String(summary.verb),
      resource: String(summary.resource),
      name: String(summary.name),
    }))
  const count = (who: string, verb: string, ...resources: string[]) =>
    requests.filter(
      request => request.from.split('/')[0] === who && request.verb === verb && resources.includes(request.resource),
    ).length
  const [created, deleted] = [count('kubectl', 'create', 'deployments'), count('kubectl', 'delete', 'pods')]
  const changed = count('kubectl', 'patch', 'deployments', 'nodes')
  // An eviction is a POST to the pod.
  const evicted = count('kubectl', 'create', 'pods')
  const createdCounts = {
    Deployment: created,
    ReplicaSet: count('kube-controller-manager', 'create', 'replicasets'),
    pod: count('kube-controller-manager', 'create', 'pods'),
  }
  const pods = list<Pod>(cluster, 'pods').filter(({ metadata }) => metadata.namespace === 'default')
  const isReady = (name?: string) => pods.some(pod => pod.metadata.name === name && isReadyPod(pod))
  const placed = requests
    .filter(({ from, resource }) => from === 'kube-scheduler' && resource === 'pods/binding')
    .map(({ name }) => name)
  const kubelets = {
    stop: count('kubelet', 'delete', 'pods'),
    start: placed.filter(isReady).length,
    fail: placed.filter(name => !isReady(name)).length,
  }
  const ready = pods.filter(({ metadata }) => isReady(metadata.name)).length
  const omitZeros = <T extends object>(counts: T) =>
    Object.fromEntries(Object.entries(counts).filter(([, value]) => value > 0)) as Partial<T>
  const kubectl: CommandEffects['kubectl'] = created
    ? { does: 'creates', count: created }
    : deleted
      ? { does: 'deletes', count: deleted }
      : evicted
        ? { does: 'evicts', count: evicted }
        : changed
          ? { does: 'changes', count: changed }
          : { does: 'asks' }
  return {
    kubectl,
    ...(Object.keys(omitZeros(createdCounts)).length && { created: omitZeros(createdCounts) }),
    ...omitZeros({ deleted: count('kube-controller-manager', 'delete', 'pods'), placed: placed.length }),
    ...(Object.keys(omitZeros(kubelets)).length && { kubelets: omitZeros(kubelets) }),
    pods: { ready, ...omitZeros({ broken: pods.length - ready }) },
  }
}

describe('the lab', () => {
  const lab = readLab('en')

  it('is identical in both languages, and ends with the node uncordoned', () => {
    expect(readLab('fr')).toEqual(lab)
    expect(lab.length).toBeGreaterThan(8)
    expect(lab.at(-2)!.command).toContain('uncordon')
  })

  it('matches the output of the built-in kubectl exactly', async () => {
    const cluster = startMinikubeCluster()
    const { api, stop } = createOnDemandApi(cluster, connect(cluster))
    const answered: Exchange[] = []
    // Only a real kubectl lists the installed cluster services.
    const typed = lab.filter(({ command }) => command !== 'cluster-info')
    for (const { command } of typed) {
      pass(cluster, COMMAND_GAP_MS)
      const printed: string[] = []
      await runKubectl(
        command.includes('web.yaml') ? `${command.replace('web.yaml', '-')}\n${manifest}` : command,
        api,
        text => printed.push(text),
      )
      answered.push({ command, answer: printed.join('\n').trimEnd() })
    }
    stop()
    expect(answered).toEqual(typed)
  })

  it('highlights exactly the components that act on each command', async () => {
    const cluster = startMinikubeCluster()
    const { api, stop } = createOnDemandApi(cluster, connect(cluster))
    const found: CommandEffects[] = []
    for (const { command } of lab) {
      const from = cluster.trace.at(-1)!.id
      if (command !== 'cluster-info') {
        await runKubectl(
          command.includes('web.yaml') ? `${command.replace('web.yaml', '-')}\n${manifest}` : command,
          api,
          () => {},
        )
      }
      pass(cluster, COMMAND_GAP_MS)
      found.push(
        summarizeActivity(
          cluster.trace.filter(({ id }) => id > from),
          cluster,
        ),
      )
    }
    stop()
    const expectedSessions = Object.values(LAB_SESSIONS)
    expect(found).toEqual(expectedSessions.flatMap(({ acts }) => acts))
    // Each session starts with the pods that the previous one left.
    expect(expectedSessions.slice(1).map(({ before }) => before)).toEqual(
      expectedSessions.slice(0, -1).map(({ acts }) => acts.at(-1)!.pods),
    )
  })

  it.skipIf(!hasKubectl)(
    'matches the output of a real kubectl, except for ages (needs kubectl 1.34)',
    { tags: 'full', timeout: 60_000 },
    async () => {
      const cluster = startMinikubeCluster()
      const served = await serveCluster(cluster, { clock: onDemandClock })
      const kubectl = createKubectlRunner(served)
      writeFileSync(join(kubectl.home, 'web.yaml'), manifest)
      const answered: Exchange[] = []
      try {
        for (const { command } of lab) {
          pass(cluster, COMMAND_GAP_MS)
          const { output, errors } = await kubectl.run({ line: command })
          answered.push({
            command,
            answer: (output + errors).replaceAll(served.url, 'https://127.0.0.1:6443').trimEnd(),
          })
        }
      } finally {
        kubectl.close()
        await served.close()
      }
      // The real kubectl colours URLs, and ages may differ by a second.
      const normalize = ({ command, answer }: Exchange) => ({
        command,
        answer: normalizeKubectlVersion(stripVTControlCharacters(answer)).replaceAll(/\b(?:\d+[ms]){1,2}$/gm, 'AGE'),
      })
      expect(answered.map(normalize)).toEqual(lab.map(normalize))
    },
  )
})

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Deployment } from 'kubernetes-models/apps/v1'
import { Service } from 'kubernetes-models/v1'
import { describe, expect, it } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { readDefaultNodes } from '../../packages/components/src/scheduler/input/read-snippets.ts'
import { DEPLOYMENT_MANIFEST, EXAMPLE_NODES } from '../../packages/scenes/src/frames/example-cluster.ts'

const root = join(import.meta.dirname, '../..')
const recordings = join(root, 'packages/cluster/test/fixtures/recordings')

interface Manifest {
  apiVersion: string
  kind: string
  metadata: { name: string }
}
interface Write {
  type: string
  resource: string
  name: string
  by: string
  verb: string
  uri: string
  request?: Manifest
  object?: Manifest
}

/** Kubernetes' own OpenAPI schemas, as the package `kubernetes-models` compiles them. */
const validators: Record<string, (manifest: object) => void> = {
  Deployment: manifest => new Deployment(manifest as ConstructorParameters<typeof Deployment>[0]).validate(),
  Service: manifest => new Service(manifest as ConstructorParameters<typeof Service>[0]).validate(),
}

function read(path: string): string {
  return readFileSync(join(root, path), 'utf8')
}

function readManifestFile(file: string): Manifest[] {
  return parseAllDocuments(read(`snippets/${file}`)).map(document => {
    expect(document.errors, file).toEqual([])
    return document.toJS() as Manifest
  })
}

function readJsonLines<T>(path: string): T[] {
  return readFileSync(join(recordings, path), 'utf8')
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as T)
}

const files = readdirSync(join(root, 'snippets'))
const yamlFiles = files.filter(file => file.endsWith('.yaml') && file !== 'nodes.yaml')
const deployed = readJsonLines<Write>('cluster/deploy/writes.jsonl')

/** The recorded Service, with the type and the ports of one that was recorded as a NodePort. */
function toNodePortService(service: Manifest): Manifest {
  const created = readJsonLines<{
    method?: string
    status?: number
    response?: Manifest & { spec?: { type?: string } }
  }>('apiserver/sessions/08-services-nodes.jsonl').find(
    ({ method, status, response }) => method === 'POST' && status === 201 && response?.spec?.type === 'NodePort',
  )
  const { type, ports } = created!.response!.spec as { type: string; ports: object[] }
  return { ...service, spec: { ...(service as unknown as { spec: object }).spec, type, ports } } as Manifest
}

describe.each(yamlFiles)('snippets/%s', file => {
  it('is valid against the schemas of the Kubernetes API', () => {
    const found = readManifestFile(file)
    expect(found.length).toBeGreaterThan(0)
    for (const manifest of found) {
      const validate = validators[manifest.kind]
      expect(validate, `a validator for ${manifest.kind}`).toBeDefined()
      expect(() => validate?.(manifest)).not.toThrow()
    }
  })

  it('has only fields that the real API server accepted', () => {
    const accepted = [
      ...deployed.flatMap(write =>
        write.by === 'kubectl' && write.request
          ? [write.request.kind === 'Service' ? toNodePortService(write.request) : write.request]
          : [],
      ),
      ...readJsonLines<{ resource: string; object: Manifest }>('cluster/deploy/initial.jsonl').map(line => line.object),
    ]
    for (const manifest of readManifestFile(file)) {
      const real = accepted.find(
        ({ kind, metadata }) => kind === manifest.kind && metadata.name === manifest.metadata.name,
      )
      expect(real, `${manifest.kind} ${manifest.metadata.name} in the recording`).toBeDefined()
      expect(real).toMatchObject({ ...manifest })
    }
  })
})

describe('the running example', () => {
  it('has the nodes and the Deployment of the scenes with a fixed cluster', () => {
    expect(readDefaultNodes().map(({ name, cpu, memory }) => [name, String(cpu), memory])).toEqual(
      EXAMPLE_NODES.map(({ node, capacity }) => [node, capacity.cpu, capacity.memory]),
    )
    expect(readManifestFile('web.yaml')).toEqual([parse(DEPLOYMENT_MANIFEST.replace('cpu: 2', 'cpu: "2"'))])
  })
})

describe('the validators', () => {
  it('reject a manifest that violates the schema', () => {
    const [web] = readManifestFile('web.yaml')
    expect(() => validators.Deployment?.({ ...web, spec: { replicas: 'three' } })).toThrow('replicas')
  })
})

describe('what the talk shows of a real control plane', () => {
  it('lists keys that etcd held', () => {
    const held = readFileSync(join(recordings, 'etcd/keys.txt'), 'utf8').split('\n')
    const written = deployed.map(({ resource, name }) => `/registry/${resource}/default/${name}`)
    const shown = read('snippets/etcd-keys.txt').trimEnd().split('\n')
    expect(shown.length).toBe(7)
    for (const key of shown) expect([...held, ...written]).toContain(key)
  })

  it('lists requests that the API server answered, in their order', () => {
    const methods: Record<string, string> = { create: 'POST', update: 'PUT', patch: 'PATCH' }
    const answered = deployed.map(
      ({ by, verb, uri }) => `${by} ${methods[verb]} ${uri.replace(/^\/apis?\/.*namespaces\/default\//, '\u2026/')}`,
    )
    const shown = read('snippets/requests.txt')
      .trimEnd()
      .split('\n')
      .map(line => line.replace(/ +/g, ' '))
    const places = shown.map(request => answered.indexOf(request))
    expect(places).not.toContain(-1)
    expect(places).toEqual(places.toSorted((a, b) => a - b))
  })
})

/** The lab's sessions are replayed in tests/kubernetes/live/lab.integration.test.ts. */
describe('terminal sessions', () => {
  const typed = new Map<string, string>()
  for (const { mark, out } of readJsonLines<{ mark: string; out?: string }>('cluster/scale/commands.jsonl')) {
    if (mark.startsWith('$ ') && out) typed.set(mark, out)
  }
  const basics = readFileSync(join(recordings, 'kubectl/basics.txt'), 'utf8')

  it('show the cluster-info that kubectl printed', () => {
    const session = read('snippets/cluster-info.console').replace('$ kubectl', '$ bin/kubectl')
    expect(basics).toContain(session)
  })

  it('show the FailedScheduling events as recorded', () => {
    const [scale, answer, events, ...rows] = read('snippets/failed-scheduling.console').trimEnd().split('\n')
    expect(typed.get(`${scale}`)?.trim()).toBe(answer)
    expect(typed.get(`${events}`)?.split('\n')).toEqual([...rows, ''])
  })
})

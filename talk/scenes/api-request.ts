import type { Message, ObjectDetail, RequestDetails, RequestStagesView, Text, Unstructured } from '#kubernetes/scenes'
import type { TrackedRequest } from './helpers/track-request.ts'
import {
  addApiClient,
  createExampleCluster,
  defineScene,
  DEPLOYMENT_MANIFEST,
  noInput,
  readManifests,
} from '#kubernetes/scenes'
import { formatRefusal, trackRequest } from './helpers/track-request.ts'

const gates = ['authentication', 'authorization', 'mutating-admission', 'validation', 'validating-admission'] as const
const path = '/apis/apps/v1/namespaces/default/deployments'

/** A user without any role binding. */
const alice = { name: 'alice', groups: ['developers', 'system:authenticated'] }

/** Returns the Deployment fields to show. Unset fields are omitted. */
function getDeploymentLines({ spec }: Unstructured): { id: string; text: string }[] {
  const pod = spec.template.spec
  return [
    { id: 'replicas', text: `replicas: ${spec.replicas}` },
    { id: 'image', text: `image: ${pod.containers[0].image}` },
    ...(spec.strategy?.type ? [{ id: 'strategy', text: spec.strategy.type }] : []),
    ...(pod.restartPolicy ? [{ id: 'restart', text: `restart: ${pod.restartPolicy}` }] : []),
  ]
}

/** A Deployment passes through the API server's stages. Two more are rejected, with 403 and 422. */
export default defineScene<null>({
  name: 'api-request',
  example: null,
  read: noInput,
  printedSteps: ['who', 'defaults', 'looks', 'stored', 'forbidden', 'invalid'],

  script(_, show) {
    const cluster = createExampleCluster({ apiServer: { users: { alice }, stageTime: 1 } })
    addApiClient(cluster, 'alice')

    /** Sends a new Deployment. `step` returns a frame with its progress. */
    function submit(client: 'kubectl' | 'alice', name: string, replicas = 3) {
      const body = readManifests(
        DEPLOYMENT_MANIFEST.replaceAll('web', name).replace('replicas: 3', `replicas: ${replicas}`),
      )[0] as Unstructured
      const id = `Deployment/${name}`
      const request: TrackedRequest = trackRequest(cluster, client, { method: 'POST', path, body })
      /** The number of stages passed and the lines shown in the previous step. */
      let [passed, before] = [0, getDeploymentLines(body)]

      return {
        request,
        send: (kind: 'asks' | 'answers', word: Text, more: Partial<Message> = {}) =>
          kind === 'asks'
            ? request.sent('Request', { kind, from: 'kubectl', to: id, word, ...more })
            : request.sent('Response', { kind, from: id, to: 'kubectl', word, ...more }),
        stored: () => request.sent('Txn', { kind: 'writes', from: id, to: 'etcd' }),
        /**
         * `object` is the current object, or undefined before it is decoded. `refuses` ends the request at this stage.
         */
        step(
          messages: Message[],
          object?: Unstructured,
          { refuses = false, wrong = '', ...paper }: Partial<ObjectDetail> & { refuses?: boolean; wrong?: string } = {},
        ): Parameters<typeof show>[2] {
          const entered = request.entered().filter(stage => stage !== 'storage')
          const open = refuses || !request.entered().includes('storage') ? entered.length - 1 : entered.length
          const states = gates.map((gate, at): RequestStagesView['gates'][number] => ({
            id: `gate/${gate}`,
            name: { key: `stages.${gate}` },
            state:
              refuses && at === open ? 'refuses' : at >= open ? 'ahead' : at >= passed && !refuses ? 'now' : 'passed',
          }))
          const lines = object && getDeploymentLines(object)
          const own: ObjectDetail = {
            id,
            kind: 'Deployment',
            ...(lines && { name }),
            lines: lines
              ? lines.map(line => ({
                  ...line,
                  ...(!refuses && !before.some(({ text }) => text === line.text) && { by: 'kube-apiserver' as const }),
                  ...(line.id === wrong && { wrong: true }),
                }))
              : before.map(({ id }) => ({ id })),
            ...paper,
          }
          passed = open
          before = lines ?? before
          return {
            cluster,
            time: Math.round(cluster.now),
            inside: { program: 'gates', gates: states, paper: own },
            messages,
          }
        },
      }
    }

    const own = submit('kubectl', 'web')
    const admitted: RequestDetails = own.request.reach('mutating-admission')
    show('who', {}, own.step([own.send('asks', admitted.user!.name)]))
    show('defaults', {}, own.step([], admitted.object))
    const mutated = own.request.reach('validation').object
    const isSame = JSON.stringify(mutated) === JSON.stringify(admitted.object)
    const { inside, ...moment } = own.step([], mutated)
    show(
      'mutating',
      {},
      { ...moment, inside: { ...(inside as RequestStagesView), ...(isSame && { outcome: { key: 'unchanged' } }) } },
    )
    const validated = own.step([], own.request.reach('storage').object)
    const finds: Record<string, Text> = {
      'gate/validation': { key: 'sound' },
      'gate/validating-admission': { key: 'no-objection' },
    }
    const { gates: all, ...checked } = validated.inside as RequestStagesView
    show(
      'looks',
      {},
      {
        ...validated,
        inside: {
          ...checked,
          gates: all.map(gate => ({ ...gate, ...(finds[gate.id] && { finds: finds[gate.id]! }) })),
        },
      },
    )
    const { body } = own.request.answer()
    show(
      'stored',
      {},
      own.step([own.stored(), own.send('answers', '201 Created')], body, {
        version: Number(body.metadata.resourceVersion),
        state: 'new',
      }),
    )

    const byAlice = submit('alice', 'blog')
    const forbidden = byAlice.request.answer()
    show(
      'forbidden',
      {},
      {
        ...byAlice.step(
          [byAlice.send('asks', alice.name), byAlice.send('answers', String(forbidden.status), { failed: true })],
          undefined,
          { refuses: true },
        ),
        refusal: formatRefusal(forbidden, 52),
      },
    )

    const negative = submit('kubectl', 'shop', -1)
    const { object } = negative.request.reach('validation')
    const invalid = negative.request.answer()
    const [{ field }] = invalid.body.details.causes
    show(
      'invalid',
      {},
      {
        ...negative.step(
          [
            negative.send('asks', admitted.user!.name),
            negative.send('answers', String(invalid.status), { failed: true }),
          ],
          object,
          { refuses: true, wrong: field.split('.').at(-1) },
        ),
        refusal: formatRefusal(invalid, 70),
      },
    )
  },
})

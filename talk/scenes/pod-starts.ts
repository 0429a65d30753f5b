import type { NodeDetailView, Pod, ScriptLine, Snapshot } from '#kubernetes/scenes'
import {
  createExampleCluster,
  createFromManifest,
  defineScene,
  DEPLOYMENT_MANIFEST,
  getContainerdState,
  getNodeView,
  getPodLetter,
  killProgram,
  noInput,
  observeCluster,
  operate,
  withVerb,
} from '#kubernetes/scenes'

const [node, pod, card] = ['node-2', 'fvqk5', 'Pod/fvqk5'] as const
const runtime = `${node}/containerd`

const reportStatus = withVerb('reports', `${node} writes ${card}`)

/** A call through the Container Runtime Interface, labelled with its name. */
const createRuntimeCall = (call: string): ScriptLine => [
  `${node} asks ${runtime}`,
  { sentAs: call, word: `CRI: ${call}` },
]
const formatRestarts = (count: number) => ({ key: 'restarted', params: { count } })

/** How the kubelet and the container runtime start a pod, and restart its container. */
export default defineScene<null>({
  name: 'pod-starts',
  example: null,
  read: noInput,
  printedSteps: ['woken', 'sandbox', 'image', 'starts', 'ready', 'again'],

  script(_, show) {
    const cluster = createExampleCluster()
    const { step } = observeCluster(cluster, {
      actors: [],
      cards: [card],
      nodes: [],
      field: object => {
        const [container] = (object as Pod).status?.containerStatuses ?? []
        return container?.ready && container.restartCount ? formatRestarts(container.restartCount) : undefined
      },
    })
    const createFrame = ({ cards, time, messages = [] }: Snapshot) => {
      const { sandboxes, containers } = getContainerdState(cluster, node)
      const [sandbox] = Object.values(sandboxes)
      const [container] = Object.values(containers)
      const inside: NodeDetailView = {
        program: 'machine',
        node,
        card: cards[0]!,
        ...(sandbox && {
          pod: {
            name: getPodLetter(pod),
            address: sandbox.ip,
            ...(container && {
              container: { name: container.config.name, state: getNodeView(cluster, node).pods![0]!.state },
            }),
          },
        }),
      }
      return { cluster, time, messages, inside }
    }
    /** Runs the cluster until the runtime has answered the kubelet's call, and shows the result. */
    const completeCall = (call: string) => {
      const { messages, ...moment } = step([
        createRuntimeCall(call),
        [`${runtime} answers ${node}`, { sentAs: `${call}Response` }],
      ])
      return createFrame({ ...moment, messages: messages!.slice(0, 1) })
    }

    createFromManifest(cluster, DEPLOYMENT_MANIFEST)
    show('woken', { node, pod: getPodLetter(pod) }, createFrame(step([`${card} notifies ${node}`], { [card]: node })))
    show('sandbox', {}, completeCall('RunPodSandbox'))
    // The registry is part of the runtime's model and sends no message, so derive one from the pulled image.
    const pulled = completeCall('PullImage')
    const [image] = Object.values(getContainerdState(cluster, node).images)
    show(
      'image',
      {},
      {
        ...pulled,
        messages: [
          ...pulled.messages,
          {
            id: image!.id,
            kind: 'answers',
            from: 'registry',
            to: runtime,
            word: { key: 'megabytes', params: { count: Math.round(image!.size / 1e6) } },
          },
        ],
      },
    )
    show('starts', { pod: getPodLetter(pod) }, completeCall('StartContainer'))
    show('ready', { pod: getPodLetter(pod) }, createFrame(step([reportStatus], { [card]: 'Ready' })))

    operate(cluster, killProgram(node, `default/web-5cc9cc9585-${pod}`))
    const exited: ScriptLine = [
      `${runtime} answers ${node}`,
      { sentAs: 'ContainerEvent', word: { key: 'exited', params: { name: 'nginx' } } },
    ]
    show(
      'again',
      {},
      createFrame(step([exited, createRuntimeCall('StartContainer'), reportStatus], { [card]: formatRestarts(1) })),
    )
  },
})

/** Tracks a single API request through its stages, for scenes that show its progress. */
import type {
  ApiRequest,
  FrameContent,
  Message,
  RequestDetails,
  RequestStage,
  Simulation,
  TracedMessage,
  Unstructured,
} from '#kubernetes/scenes'
import { ask, clusterHandlers, getApiClient, getApiServer, getRequestDetails, runUntil } from '#kubernetes/scenes'

const REQUEST_TIMEOUT_MS = 10_000

export interface TrackedRequest {
  /** Runs the cluster until the request enters a stage, and returns what the API server knows about it. */
  reach: (stage: RequestStage) => RequestDetails
  /** Runs the cluster until the response arrives. The body is the object, or a Status on failure. */
  answer: () => { status: number; body: Unstructured }
  /** The stages entered so far, in order. All but the last have passed. */
  entered: () => RequestStage[]
  /**
   * Creates a frame message for the traced `Request`, `Response` or `Txn` (the etcd write).
   * @throws Error if it wasn't sent
   */
  sent: (sentAs: 'Request' | 'Txn' | 'Response', message: Omit<Message, 'id'>) => Message
}

/** Sends a request from a client and tracks it. */
export function trackRequest(cluster: Simulation, client: string, request: ApiRequest): TrackedRequest {
  const requestId = ask(cluster, client, request)
  const getResponse = () => getApiClient(cluster, client).exchanges.find(({ id }) => id === requestId)?.response

  const getRequestTrace = () =>
    cluster.trace.filter(({ id, from, to, summary }) => id >= requestId && [from, to, summary.client].includes(client))
  const entered = () =>
    getRequestTrace().flatMap(({ kind, summary }) => (kind === 'Stage' ? (summary.stage as RequestStage) : []))
  const runTo = (what: string, done: () => boolean) => {
    if (!runUntil(cluster, clusterHandlers, done, REQUEST_TIMEOUT_MS))
      throw new Error(`the request ${request.method} ${request.path} of ${client} ${what}`)
  }
  /** Assumes that no other write happens between the `storage` stage and the response. */
  const findEtcdWrite = () =>
    cluster.trace.find(
      ({ id, kind }) => id > getRequestTrace().find(({ summary }) => summary.stage === 'storage')!.id && kind === 'Txn',
    )
  return {
    entered,
    reach(stage) {
      runTo(`never came to ${stage}`, () => entered().includes(stage))
      return getRequestDetails(getApiServer(cluster), client)
    },
    answer() {
      runTo('was never answered', () => getResponse() !== undefined)
      const { status, body } = getResponse()!
      return { status, body: body as Unstructured }
    },
    sent(sentAs, message) {
      const found: TracedMessage | undefined =
        sentAs === 'Txn' ? findEtcdWrite() : getRequestTrace().find(({ kind }) => kind === sentAs)
      if (!found) throw new Error(`the request ${request.method} ${request.path} of ${client} has no ${sentAs}`)
      return { id: `m${found.id}`, ...message }
    },
  }
}

/** Returns the API server's error message without the leading object name, truncated to `maxLength`. */
export function formatRefusal(
  { status, body }: { status: number; body: Unstructured },
  maxLength: number,
): NonNullable<FrameContent['refusal']> {
  const words: string = body.message.slice(body.message.indexOf(': ') + 2)
  const cut = words.length <= maxLength ? words : `${words.slice(0, words.lastIndexOf(' ', maxLength - 2))} …`
  return { code: `${status} ${body.reason}`, words: cut }
}

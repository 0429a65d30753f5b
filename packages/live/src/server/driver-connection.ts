/** Connects a real kubectl to the cluster shown on a page. Its writes appear on the timeline and can be rewound. */
import type { ApiRequest } from '#cluster/apiserver'
import type { ClusterConnection, RemoteConnection } from '#cluster/simulation'
import type { ClusterDriver } from '../playback-driver.ts'
import { createStatusError, decodeProtobuf, execHeader, isTrue, portForwardHeader } from '#cluster/apiserver'
import { connect } from '#cluster/simulation'

/** Interval at which watches are polled for events. */
const POLL_INTERVAL_MS = 40

function isWatch({ method, path }: ApiRequest) {
  return method === 'GET' && isTrue(new URLSearchParams(path.split('?')[1]).get('watch') ?? 'false')
}

/** Labels a write with kubectl's command, or else the HTTP method, and its target. Reads get no label. */
function getTimelineLabel({ method, path, headers = {} }: ApiRequest): string | undefined {
  if (method === 'GET' || /^\/apis\/auth|[?&]dryRun=/.test(path)) return undefined
  const command = headers['kubectl-command']?.replace(/^kubectl\s+/, '') ?? method.toLowerCase()
  const [resource = '', name] = path
    .split('?')[0]!
    .replace(/^\/(?:api|apis\/[^/]+)\/[^/]+\/(?:namespaces\/[^/]+\/(?=.))?/, '')
    .split('/')
  return [command, resource, name].filter(Boolean).join(' ')
}

function decodeBody(protobuf: Uint8Array): unknown {
  try {
    return decodeProtobuf(protobuf)
  } catch (error) {
    throw Object.assign(createStatusError(501, 'not modelled: a body that is not valid protobuf', 'NotModelled'), {
      cause: error,
    })
  }
}

/**
 * Reduces a request to plain JSON with only the headers that affect the response, for histories and links.
 * @throws StatusError 501 if a protobuf body can't be decoded
 */
function toStorableRequest({ headers = {}, body, ...request }: ApiRequest): ApiRequest {
  const storedHeaders = Object.fromEntries(
    ['accept', 'content-type', 'user-agent', execHeader, portForwardHeader].flatMap(name =>
      headers[name] === undefined ? [] : [[name, headers[name]]],
    ),
  )
  return body instanceof Uint8Array
    ? { ...request, headers: { ...storedHeaders, 'content-type': 'application/json' }, body: decodeBody(body) }
    : { ...request, headers: storedHeaders, ...(body !== undefined && { body }) }
}

/** @param getDriver returns the current driver, which can change between requests */
export function connectToDriver(getDriver: () => ClusterDriver): RemoteConnection {
  const watches = new Set<() => void>()
  const timer = setInterval(() => watches.forEach(poll => poll()), POLL_INTERVAL_MS)
  const watchedDrivers = new WeakSet<ClusterDriver>()

  /** A watch ends when its cluster is replaced, which happens on a rewind. */
  const watch: ClusterConnection['open'] = (request, listener) => {
    const driver = getDriver()
    // `kubectl wait` would hang on a paused cluster. A later watch may only be reconnecting after a rewind.
    if (!watchedDrivers.has(driver)) driver.wake()
    watchedDrivers.add(driver)

    const { cluster } = driver.run
    const connection = connect(cluster)
    const poll = () => (getDriver().run.cluster === cluster ? connection.deliver() : end())
    function end() {
      watches.delete(poll)
      listener.end?.()
    }
    const close = connection.open(request, { ...listener, end })
    watches.add(poll)
    return () => {
      watches.delete(poll)
      close()
    }
  }

  return {
    open(request, listener) {
      if (isWatch(request)) return watch(request, listener)
      const response = getDriver().request(toStorableRequest(request), getTimelineLabel(request))
      if (response) listener.answer(response)
      listener.end?.()
      return () => {}
    },
    wake: () => {},
    stop: () => clearInterval(timer),
  }
}

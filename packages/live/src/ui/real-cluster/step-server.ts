/**
 * Watches a real cluster, renders each step, and streams the steps to a deck or the standalone page as server-sent
 * events.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Language } from '#client/translate'
import type { ClusterTarget } from '../../real-cluster/kubectl-proxy.ts'
import type { ClusterStep } from '../../real-cluster/step-builder.ts'
import type { ClusterRenderer } from '../cluster-renderer.ts'
import type { FormatMessage } from '../i18n.ts'
import type { RenderOptions } from '../protocol.ts'
import type { RenderedStep, StepMessage, TimelineMark } from './protocol.ts'
import { readMessages } from '#client/catalogs'
import { languages } from '#client/messages'
import { createTranslator } from '#client/translate'
import { createWriterTracker } from '../../attribution/writer-tracker.ts'
import { KIND_BY_RESOURCE, watchCluster } from '../../real-cluster/list-watch.ts'
import { createStepBuilder } from '../../real-cluster/step-builder.ts'
import { createRecorder } from '../../recording/recorder.ts'
import { createClusterRenderer } from '../cluster-renderer.ts'
import { getInteractiveMessages } from '../i18n.ts'
import { MAX_STEPS } from './protocol.ts'

/** Pages play the steps at their own pace. */
const POLL_INTERVAL_MS = 100
/**
 * A step is published once its writer has been quiet this long. It includes the time that changes are buffered for
 * sorting.
 */
const SETTLE_MS = 700
/** A page that falls this far behind, for example during system sleep, is disconnected and reconnects. */
const MAX_BUFFERED_BYTES = 8_000_000

/** The rendered steps and subscribers for one language and layout. */
interface StepFeed {
  look: RenderOptions
  paint: ClusterRenderer
  steps: { mark: TimelineMark; text: string }[]
  pages: Set<ServerResponse>
}

function createRenderer({ language, isTall }: RenderOptions): ClusterRenderer {
  const [translate, t] = [createTranslator(language, readMessages(language)), getInteractiveMessages(language)]
  // A real cluster rarely says which client wrote, so kubectl's badge gets a generic label.
  return createClusterRenderer(
    [],
    text => (typeof text === 'object' && text.key === 'scene.writer.kubectl' ? t('client') : translate(text)),
    isTall,
  )
}

type Problem = Parameters<FormatMessage>

const formatEvent = (message: StepMessage) => `data: ${JSON.stringify(message)}\n\n`

export interface StepServer {
  /** Handles a page's request. The caller must have authorized it. */
  answer: (request: IncomingMessage, response: ServerResponse) => void
  /** Settles when watching has stopped. */
  ended: Promise<void>
  end: () => void
}

/** Starts watching immediately. `report` receives lines for the terminal. */
export function startStepServer(target: ClusterTarget, report: (line: string) => void, file?: string): StepServer {
  const recorder = file === undefined ? undefined : createRecorder(file, target.namespace ?? 'default', report)
  const tracker = createWriterTracker()
  const builder = createStepBuilder(target.namespace ?? 'default')
  const feeds = new Map<string, StepFeed>()
  const stop = new AbortController()
  let problem: Problem | undefined
  let count = 0
  let last = 0
  let isSynced = false

  function send(pages: Iterable<ServerResponse>, text: string): void {
    for (const page of pages) page.writableLength > MAX_BUFFERED_BYTES ? page.destroy() : page.write(text)
  }

  function addStep(
    { paint, steps, pages }: StepFeed,
    { content: seen, summary, action }: ClusterStep,
    mark: TimelineMark,
  ): void {
    const step: RenderedStep = {
      ...mark,
      ...paint(seen, [], mark.id),
      changed: (seen.cards ?? []).filter(({ by }) => by).map(({ id }) => id),
      said: summary,
      ...(action && { action }),
    }
    const text = JSON.stringify(step)
    steps.push({ mark: { ...mark, ...(action && { action }) }, text })
    steps.splice(0, steps.length - MAX_STEPS)
    send(pages, `data: {"step":${text}}\n\n`)
  }
  /** Timestamps are unique, because windows identify a step by its time. */
  const createMark = (time = Date.now()): TimelineMark => ({
    id: (count += 1),
    at: (last = Math.max(last + 1, Math.round(time))),
  })
  function publishStep(seen: ClusterStep): void {
    const mark = createMark(seen.at === undefined ? undefined : performance.timeOrigin + seen.at)
    feeds.forEach(feed => addStep(feed, seen, mark))
  }

  function getFeed(look: RenderOptions): StepFeed {
    const name = JSON.stringify(look)
    const feed = feeds.get(name) ?? { look, paint: createRenderer(look), steps: [], pages: new Set() }
    if (!feeds.has(name)) {
      feeds.set(name, feed)
      if (isSynced) addStep(feed, builder.now(), createMark())
    }
    return feed
  }

  const formatProblem = (language: Language) => (problem ? getInteractiveMessages(language)(...problem) : '')
  function setProblem(now?: Problem): void {
    const before = formatProblem('en')
    problem = now
    const line = formatProblem('en')
    if (line && line !== before) report(line)
    feeds.forEach(({ look, pages }) => send(pages, formatEvent({ problem: formatProblem(look.language) })))
  }

  let timer: NodeJS.Timeout
  function poll(): void {
    const isSettled = (last: number) => performance.now() - last > SETTLE_MS
    for (let step = builder.next(isSettled); step; step = builder.next(isSettled)) publishStep(step)
    timer = setTimeout(poll, POLL_INTERVAL_MS)
  }
  poll()

  const ended = watchCluster(
    target,
    {
      onList(resource, objects) {
        tracker.list(resource, objects)
        recorder?.list(resource, objects)
        builder.list(KIND_BY_RESOURCE[resource]!, objects)
      },
      onChanges(changes) {
        for (const { at, event } of changes) {
          const change = tracker.track(event)
          recorder?.record(change, at)
          builder.push([change], at)
        }
      },
      onReady(missing) {
        isSynced = true
        recorder?.ready()
        // Lay out the current objects from scratch.
        feeds.forEach(feed => (feed.paint = createRenderer(feed.look)))
        publishStep(builder.now())
        setProblem(missing.length ? ['forbidden', { names: missing.join(', ') }] : undefined)
      },
      onError: (reason, isUnreachable) =>
        setProblem([isUnreachable ? 'unheard' : 'unreadable', { name: target.context, why: reason }]),
    },
    stop.signal,
  ).finally(() => {
    clearTimeout(timer)
    feeds.forEach(({ pages }) => pages.forEach(page => page.end()))
  })

  return {
    answer({ url = '' }, response) {
      const query = new URLSearchParams(url.split('?')[1])
      const language: Language = languages.find(each => each === query.get('language')) ?? 'en'
      const { steps, pages } = getFeed({ language, isTall: query.has('tall') })
      const id = query.get('step')
      if (id !== null) {
        const step = steps.find(({ mark }) => mark.id === Number(id))
        response
          .writeHead(step ? 200 : 404, { 'content-type': 'application/json', 'cache-control': 'no-store' })
          .end(step?.text)
        return
      }
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' })
      response.write(formatEvent({ marks: steps.map(({ mark }) => mark), now: Date.now() }))
      if (steps.length) response.write(`data: {"step":${steps.at(-1)!.text}}\n\n`)
      response.write(formatEvent({ problem: formatProblem(language) }))
      pages.add(response)
      response.on('close', () => pages.delete(response))
    },
    ended,
    end: () => stop.abort(),
  }
}

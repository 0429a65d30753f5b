import type { Language, Messages } from '#client/translate'
/**
 * Runs a cluster, renders it and handles the page's requests. It runs in a web worker, or in the dev server, where a
 * real kubectl can reach it too.
 */
import type { Clock, SceneFrame } from '#scenes/frames'
import type { StartedExercise } from '../exercises/start-exercise.ts'
import type { ClusterDriver, DriverState } from '../playback-driver.ts'
import type { ClusterRenderer, Placement, RenderedCluster } from './cluster-renderer.ts'
import type { HostMessage, HostRequest, HostRequests, LiveView, PlaybackState } from './protocol.ts'
import { createTranslator } from '#client/translate'
import { deserializeSimulation } from '#cluster/checkpoint'
import { performAction } from '../cluster-run.ts'
import { completeLine } from '../complete-line.ts'
import { createEditRequest, getEditableFields, isValidFieldValue } from '../editable-fields.ts'
import { createKubectlApi } from '../kubectl-api.ts'
import { createDriver } from '../playback-driver.ts'
import { completeShortName } from '../short-names.ts'
import { getSwitches } from '../switches.ts'
import { listTerminalFiles } from '../terminal-state.ts'
import { getNodeSilence } from '../time-since-heartbeat.ts'
import { getPodShortNames } from '../view-state.ts'
import { createClusterRenderer } from './cluster-renderer.ts'
import { createHostTerminal } from './host-terminal.ts'
import { getInteractiveMessages } from './i18n.ts'

async function gunzipBase64(packed: string): Promise<string> {
  const bytes = Uint8Array.from(atob(packed), char => char.charCodeAt(0))
  return await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text()
}

type SendMessage = (message: HostMessage) => void

/**
 * @param shown called with each new view
 * @param loadMessages loads the translations for a language
 */
export function createClusterHost(
  shown: (view: LiveView) => void,
  loadMessages: (language: Language) => Promise<Messages>,
) {
  let driver: ClusterDriver | undefined
  let lastStartId = 0
  let render: ClusterRenderer
  let clock: Clock | undefined
  let t = getInteractiveMessages('en')
  let began = 0
  let latest = 0
  /** Each new action resets the end of the timeline to this time. */
  let lastActionAt = 0
  let index = 0
  let last: RenderedCluster | undefined
  let hasSeeked = false
  let sharedPlacement: Placement | undefined
  let exercise: StartedExercise | undefined
  let setLayout: (isTall: boolean) => void
  const terminal = createHostTerminal((request, command) =>
    redrawIf(exercise?.inspection?.addRequest(request, command)),
  )

  function setUpRenderer(frames: readonly SceneFrame[], language: Language, messages: Messages, isTall: boolean): void {
    setLayout = isPortrait => {
      t = getInteractiveMessages(language, isPortrait)
      render = createClusterRenderer(frames, createTranslator(language, messages), isPortrait, exercise !== undefined)
    }
    setLayout(isTall)
  }

  function redrawIf(isOutdated = false): void {
    if (isOutdated && driver) publishView(driver, true)
  }

  function publishView(state: DriverState, hasChanged: boolean): void {
    const {
      run: { cluster, history, done },
      viewState,
      lastChange,
      pace,
      isLed,
    } = state
    const actual = { content: viewState.content, switches: getSwitches(cluster) }
    const { content, switches } = exercise?.inspection?.conceal(actual, state) ?? actual
    const before = lastActionAt
    lastActionAt = history.actions.at(-1)?.at ?? began
    latest = Math.max(lastActionAt === before ? latest : lastActionAt, cluster.now)
    if (hasChanged || !last) last = render(content, switches, (index += 1), hasSeeked, sharedPlacement)
    hasSeeked = false
    sharedPlacement = undefined
    const changed = (content.cards ?? []).filter(({ by }) => by).map(({ id }) => id)
    const moment = { history, now: cluster.now }
    const silence = getNodeSilence(clock, began, moment, done)
    shown({
      ...last,
      changed: hasChanged ? changed : [],
      switches,
      moment,
      lastChange,
      began,
      latest,
      ...(silence && { silence }),
      ...(exercise && { exercise: exercise.getStatus(state.run, getPodShortNames(viewState)) }),
      done,
      pace,
      leads: !isLed,
    })
  }

  function followWindow({ moment, pace, lastChange, placement }: PlaybackState): void {
    sharedPlacement = placement
    driver?.follow(moment, pace, lastChange)
  }

  const requests: {
    [Name in keyof HostRequests]: (
      payload: Parameters<HostRequests[Name]>[0],
      send: SendMessage,
    ) => ReturnType<HostRequests[Name]> | Promise<ReturnType<HostRequests[Name]>>
  } = {
    async begin({ beginning: { name, cluster, frames, step }, language, isTall, joins }) {
      if (joins && driver?.run.history.beginning === name) return publishView(driver, true)
      const startId = (lastStartId += 1)
      const [text, messages] = await Promise.all([gunzipBase64(cluster), loadMessages(language)])
      // Another step was requested in the meantime.
      if (startId !== lastStartId) return
      terminal.discard()
      driver?.end()
      const start = deserializeSimulation(text)
      began = latest = start.now
      last = exercise = undefined
      clock = frames[step]?.clock
      setUpRenderer(frames, language, messages, isTall)
      driver = createDriver(start, name, frames[step], publishView)
      const files = frames[step]?.terminal
      if (files) performAction(driver.run, { does: { terminal: JSON.parse(files) } })
      driver.startOnAction()
      publishView(driver, true)
    },
    async practise({ beginning, task, language, isTall, hidesCauses, joins }) {
      if (joins && driver?.run.history.beginning === `task/${task.id}`) return void publishView(driver, true)
      const [text, messages, { startExercise }] = await Promise.all([
        gunzipBase64(beginning.cluster),
        loadMessages(language),
        import('../exercises/start-exercise.ts'),
      ])
      const begun = await startExercise(task, deserializeSimulation(text), hidesCauses).catch((error: Error) => error)
      if (begun instanceof Error) return begun.message
      terminal.discard()
      driver?.end()
      began = latest = begun.cluster.now
      last = clock = undefined
      exercise = begun
      setUpRenderer([begun.frame], language, messages, isTall)
      driver = createDriver(begun.cluster, `task/${task.id}`, begun.frame, publishView)
      publishView(driver, true)
      return undefined
    },
    async open({ link, language, isTall }) {
      const [opened, messages] = await Promise.all([
        import('../open-link.ts').then(({ openLink }) => openLink(link)).catch(() => 'away' as const),
        loadMessages(language),
      ])
      if (typeof opened === 'string') return opened
      const { run, frame } = opened
      terminal.discard()
      driver?.end()
      began = latest = run.checkpoints[0]!.cluster.now
      last = clock = exercise = undefined
      setUpRenderer([frame], language, messages, isTall)
      driver = createDriver(run.cluster, run.history.beginning, frame, publishView)
      Object.assign(driver.run, run)
      publishView(driver, true)
      return undefined
    },
    async link(isBrief) {
      const { createLink } = await import('../create-link.ts')
      const {
        run,
        viewState: { visibleIds, actors },
      } = driver!
      return await createLink(run, { cards: [...visibleIds], actors: [...actors] }, isBrief)
    },
    start({ shown }) {
      if (shown) followWindow(shown)
      if (!shown || shown.resumes) driver!.setPace(shown?.pace ?? 1)
    },
    type: (line, send) => terminal.run(line, driver!, t, send),
    interrupt: terminal.interrupt,
    closeEditor: ({ text }) => terminal.closeEditor(text),
    leave(beginning) {
      if (driver?.run.history.beginning !== beginning) return
      terminal.discard()
      driver.end()
      driver = undefined
    },
    complete: async line => [
      ...completeShortName(line, getPodShortNames(driver!.viewState)),
      ...(await completeLine(
        line,
        getSwitches(driver!.run.cluster),
        createKubectlApi(driver!, ''),
        listTerminalFiles(driver!.run),
      )),
    ],
    turn: turn => void driver!.toggle(turn),
    inspect: keys => redrawIf(exercise?.inspection?.add(keys)),
    setLayout({ isTall }) {
      setLayout(isTall)
      redrawIf(true)
    },
    fields(card) {
      redrawIf(exercise?.inspection?.addCard(card, driver!.viewState))
      return getEditableFields(driver!.run.cluster, card)
    },
    edit({ card, field, value }) {
      if (!isValidFieldValue(field, value)) return t(field === 'cpu' ? 'expects-cpu' : 'expects-memory', { value })
      const request = createEditRequest(driver!.run.cluster, card, field, value)
      const answer = request && driver!.request(request, `${field} ${value}`)
      return answer && answer.status >= 300 ? (answer.body as { message: string }).message : undefined
    },
    go(time) {
      hasSeeked = true
      terminal.onSeek()
      driver!.goTo(time)
    },
    pace: pace => driver!.setPace(pace),
    leap: () => driver!.skipAhead(),
    follow({ wasFollowing, ...shown }) {
      // Following would undo an action that was just performed here.
      if (wasFollowing && !driver?.isLed) return
      hasSeeked = driver !== undefined && shown.moment.now < driver.run.cluster.now
      followWindow(shown)
    },
  }

  return {
    /** Returns the current driver, if a cluster has started. */
    driver: () => driver,
    /** Handles a request from the page. Sends any terminal output, then the result. */
    async answer({ call, name, payload }: HostRequest, send: SendMessage): Promise<void> {
      // A window may still send requests after another has closed the cluster.
      if (!driver && name !== 'begin' && name !== 'practise' && name !== 'open')
        return send({ call, answer: undefined })
      send({ call, answer: await (requests[name] as (payload: unknown, send: SendMessage) => unknown)(payload, send) })
    },
  }
}

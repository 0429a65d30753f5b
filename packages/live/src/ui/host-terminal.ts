/** The host's side of the page's terminal: it runs command lines, and waits for the editor in the page. */
import type { ApiRequest } from '#cluster/apiserver'
import type { ClusterDriver } from '../playback-driver.ts'
import type { FormatMessage } from './i18n.ts'
import type { HostMessage } from './protocol.ts'
import { createKubectlApi } from '../kubectl-api.ts'
import { getSwitches } from '../switches.ts'
import { createTerminal } from '../terminal.ts'
import { getAllShortNames } from '../view-state.ts'
import { runBuiltinCommand } from './builtin-commands.ts'

/** The abort reason when the moment at which a command started is gone, so that its changes have no place. */
const DISCARDED = 'discarded'

/** @param onRequest called for each request of kubectl, with the command's arguments */
export function createHostTerminal(onRequest?: (request: ApiRequest, command: string) => void) {
  const runLine = createTerminal()
  let controller = new AbortController()
  let resolveEditor: ((text: string | undefined) => void) | undefined

  function closeEditor(text: string | undefined): void {
    resolveEditor?.(text)
    resolveEditor = undefined
  }

  function abort(reason?: string): void {
    controller.abort(reason)
    closeEditor(undefined)
  }

  function run(
    line: string,
    driver: ClusterDriver,
    t: FormatMessage,
    send: (message: HostMessage) => void,
  ): Promise<number> {
    const { signal } = (controller = new AbortController())
    return runLine(line, {
      run: driver.run,
      signal,
      createApi(name) {
        const api = createKubectlApi(driver, name, signal)
        async function ask(request: ApiRequest) {
          const response = await api.ask(request)
          onRequest?.(request, name)
          return response
        }
        return { ...api, ask }
      },
      getShortNames: () => getAllShortNames(driver.viewState),
      runBuiltin: argv => runBuiltinCommand(argv, getSwitches(driver.run.cluster), driver.toggle, t),
      record: action => signal.reason !== DISCARDED && driver.perform(action),
      advance: driver.advance,
      print: (printed, isError) => send({ printed, isError }),
      async edit(name, text) {
        closeEditor(undefined)
        send({ editor: { name, text } })
        const saved = await new Promise<string | undefined>(resolve => (resolveEditor = resolve))
        if (signal.aborted) send({ editor: null })
        return saved
      },
    })
  }

  return {
    run,
    closeEditor,
    interrupt: () => abort(),
    /** Ends the running command when the cluster is closed. */
    discard: () => abort(DISCARDED),
    /** Ends the running command, unless it is an editor with the user's work in it. */
    onSeek: () => resolveEditor === undefined && abort(DISCARDED),
  }
}

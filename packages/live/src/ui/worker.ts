/** Runs the cluster in a web worker, to keep the main thread responsive. */
import type { HostMessage, HostRequest } from './protocol.ts'
import sceneMessages from 'virtual:scene-messages'
import { createClusterHost } from './host.ts'

const post = (message: HostMessage) => postMessage(message)
const host = createClusterHost(
  view => post({ view }),
  async language => (await sceneMessages[language]!()).default,
)

// The page gets an error event for a reported error, but not for an unhandled rejection.
addEventListener('message', ({ data }: MessageEvent<HostRequest>) => void host.answer(data, post).catch(reportError))

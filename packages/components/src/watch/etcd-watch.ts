import type { EtcdInput, EtcdRecording } from './etcd/index.ts'
import type { WatchInput } from './input/watch-input.ts'
import type { RecordedWrite } from './script/recorded-write.ts'
import { isObject } from '#cluster/json'
import { defineScene } from '#scene'
import { isEtcdInput, readEtcdInput, recordEtcdWrites, showEtcdWrites } from './etcd/index.ts'
import { readWatchInput } from './input/watch-input.ts'
import { showWatchExample } from './script/show-watch-example.ts'
import { showWrites } from './script/show-writes.ts'

export type { WatchedResource, WatcherInput } from './input/watch-input.ts'

/** A slide's watchers and commands, to which `prepare` adds their results. Null plays the talk's example. */
type EtcdWatchInput =
  | (WatchInput & { recording?: RecordedWrite[] })
  | (EtcdInput & { recording?: EtcdRecording })
  | 'captioned-example'
  | null

/** `markOwnCaptions` adds `hasCaptions`, which is no field for authors. */
function readInput(value: unknown): EtcdWatchInput {
  if (!isObject(value)) return readWatchInput(value)

  const { hasCaptions, ...fields } = value
  if (isEtcdInput(fields)) return readEtcdInput(fields)

  const input = readWatchInput(fields)
  if (!input) return hasCaptions ? 'captioned-example' : null
  return { ...input, hasCaptions: hasCaptions === true }
}

/**
 * Watches: a write gets a revision in etcd, and the API server sends it to the watchers whose selector matches. The
 * captions are under `scenes.etcd-watch` in `talk/locales/`.
 */
export default defineScene<EtcdWatchInput>({
  name: 'etcd-watch',
  example: null,
  read: readInput,
  printedSteps: ['polling', 'opened', 'created', 'cached', 'added', 'bound', 'matched', 'fan-out', 'delivered'],

  async prepare(input) {
    if (!input || input === 'captioned-example') return input
    if ('server' in input) return { ...input, recording: await recordEtcdWrites(input) }

    // Imported on demand, because the talk's example doesn't need kubectl.
    const { recordWrites } = await import('./script/record-writes.ts')
    return { ...input, recording: await recordWrites(input) }
  },

  script(input, show, warn) {
    if (!input || input === 'captioned-example') return showWatchExample(show, { hasCaptions: input !== null })

    if (!input.recording) throw new Error('The writes have not run yet. Play this input with prepareAndPlay().')
    if ('server' in input) showEtcdWrites(input, input.recording, show)
    else showWrites(input, input.recording, show, warn)
  },
})

// @module-tag full
import type { Unstructured } from '#cluster/apiserver'
import type { ReplayCluster } from '../../../cluster/test/recordings/cluster/control-plane.ts'
import type { ClusterRecording, RecordedCommand } from '../../../cluster/test/recordings/cluster/recording.ts'
import type { ClusterClock } from '../../src/server/serve.ts'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { addApiClient } from '#cluster/apiserver'
import { step } from '#cluster/simulation'
import { readClusterRecording } from '../../../cluster/test/recordings/cluster/recording.ts'
import { replaySteps, replayWithMatchedNames } from '../../../cluster/test/recordings/cluster/replay.ts'
import { describeRecordings } from '../../../cluster/test/recordings/load-recordings.ts'
import { serveCluster } from '../../src/server/serve.ts'
import { normalizeKubectlVersion } from '../kubectl-versions.ts'
import { createKubectlRunner, hasKubectl } from '../real-kubectl.ts'

/** A command that neither finishes nor opens a watch within this wall-clock time is assumed to be polling. */
const POLLING_TIMEOUT_MS = 15_000

/** Keeps only the fields that a user would have written. */
function toManifest({
  apiVersion,
  kind,
  metadata: { name, namespace, labels, annotations },
  spec,
  data,
}: Unstructured): Unstructured {
  return { apiVersion, kind, metadata: { name, namespace, labels, annotations }, spec, data }
}

/** Reconstructs the input of `-f` from the objects in the command's output, as they were when it finished. */
function reconstructManifest({ versions, writes, initial }: ClusterRecording, { t, out }: RecordedCommand): string {
  const documents = out.split('\n').flatMap(line => {
    const [, kind, name] = /^([a-z]+)(?:\.[^/]+)?\/(\S+) (?:created|configured|unchanged)$/.exec(line) ?? []
    const isMatch = (object: Unstructured) => object.kind?.toLowerCase() === kind && object.metadata.name === name
    const version = versions.findLast(({ object, by }, at) => writes[at]!.t <= t && by === 'kubectl' && isMatch(object))
    const object = version?.object ?? initial.find(each => isMatch(each.object))?.object
    return object ? [JSON.stringify(toManifest(object))] : []
  })
  return documents.join('\n---\n')
}

function isJson(text: string): boolean {
  try {
    return typeof JSON.parse(text) === 'object'
  } catch {
    return false
  }
}

/** The log has no quotes, so JSON arguments are rejoined by finding where they parse. */
function splitRecordedCommand(mark: string): string[] {
  const words = mark.replace(/^\$ kubectl /, '').split(' ')
  for (let at = 0; at < words.length; at++) {
    const end = /(?:^|=)[{[]/.test(words[at]!)
      ? words.findIndex(
          (_, last) =>
            last >= at &&
            isJson(
              words
                .slice(at, last + 1)
                .join(' ')
                .replace(/^[^{[]*=/, ''),
            ),
        )
      : at
    if (end > at) words.splice(at, end - at + 1, words.slice(at, end + 1).join(' '))
  }
  return words
}

/** Matches event rows, in tables and in `describe` output. */
const isEvent = (line: string) => /(?:^| )(?:Normal|Warning) /.test(line) && line.includes('AGE')
const eventHeader = 'LAST SEEN TYPE REASON OBJECT MESSAGE'
const combined = '(combined from similar events): '

/** Removes what differs between runs, events from before the recording, and what a stock API server lacks. */
function normalizeOutput(text: string, { writes }: ClusterRecording, { t, mark }: RecordedCommand): string[] {
  const recordedMessages = writes.flatMap(write =>
    write.event && write.t <= t + 1
      ? [String(write.event.message).replace(combined, '').replaceAll(/ {2,}/g, ' ')]
      : [],
  )
  const lines = normalizeKubectlVersion(text)
    .replaceAll(combined, '')
    .replaceAll(/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g, 'UID')
    .replaceAll(/\b\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replaceAll(/\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000/g, 'TIME')
    .replaceAll(/("?resourceVersion"?: )"\d+"/g, '$1"N"')
    .replaceAll(/kube-api-access-\w+/g, 'kube-api-access-DRAWN')
    .replaceAll(/(?<![\w=])(?:\d+[smhdy]){1,2}\b(?: \(x\d+ over \w+\))?/g, 'AGE')
    .replaceAll(/ {2,}|-{3,}/g, ' ')
    .split('\n')
    .map(line => line.trim())
    .filter(
      line =>
        line &&
        !line.includes('service-ca.crt') &&
        (!isEvent(line) || recordedMessages.some(message => line.includes(message))),
    )
  const isEmpty =
    mark.includes(' events') && lines.every(line => line === eventHeader || line.startsWith('No resources found'))
  return isEmpty ? [] : [...new Set(lines)].sort()
}

/** Advances the simulation only as far as needed to answer pending requests. */
function createOnDemandClock({ handlers }: ReplayCluster): ClusterClock {
  return (sim, connection) => {
    const wake = () =>
      setImmediate(() => {
        while (connection.isWaiting() && step(sim, handlers)) connection.deliver()
        connection.deliver()
      })
    const timer = setInterval(wake, 5)
    return { wake, stop: () => clearInterval(timer) }
  }
}

if (hasKubectl) {
  describeRecordings('cluster', async ({ path }) => {
    const { life: recording } = replayWithMatchedNames(readClusterRecording(path))
    const course = replaySteps(recording, true)
    let next = course.next()
    const { cluster } = next.value as { cluster: ReplayCluster }
    addApiClient(cluster.sim, 'kubectl')
    let isWatched = () => false
    const served = await serveCluster(cluster.sim, {
      clock: (sim, connection) => {
        isWatched = connection.isWatched
        return createOnDemandClock(cluster)(sim, connection)
      },
    })
    const kubectl = createKubectlRunner(served)
    const printed: { command: RecordedCommand; run: ReturnType<typeof kubectl.run>; over: boolean }[] = []
    try {
      while (!next.done) {
        const { command } = next.value
        if (command) {
          await printed.at(-1)?.run
          const words = splitRecordedCommand(command.mark)
          const file = words[words.indexOf('-f') + 1]
          const input = words.includes('-f') ? reconstructManifest(recording, command) : undefined
          if (input && file !== '-') writeFileSync(join(kubectl.home, file!), input)
          const own = { command, over: false, run: kubectl.run({ line: command.mark, input }, words) }
          printed.push(own)
          void own.run.then(() => (own.over = true))
          // A command that waits for a condition needs the simulation to continue.
          const end = performance.now() + POLLING_TIMEOUT_MS
          while (!own.over && !isWatched() && performance.now() < end) await pause(5)
        } else if (printed.at(-1)?.over === false) {
          await pause(5)
        }
        next = course.next()
      }
      for (const { command, run } of printed) {
        const { output, errors, code } = await run
        expect({
          command: command.mark,
          code,
          out: normalizeOutput(output, recording, command),
          err: normalizeOutput(errors, recording, command),
        }).toEqual({
          command: command.mark,
          code: command.rc,
          out: normalizeOutput(command.out, recording, command),
          err: normalizeOutput(command.err, recording, command),
        })
      }
    } finally {
      kubectl.close()
      await served.close()
    }
    return printed.length
  })
} else {
  it.skip('a real kubectl prints what it printed on the real cluster (needs kubectl 1.34)', () => {})
}

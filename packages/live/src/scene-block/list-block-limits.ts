/** Lists what a block shows differently from a real cluster. */
import type { SceneCommand } from '#compiler'
import type { Recorder } from '../record/recorder.ts'
import { list } from '#cluster/simulation'
import { listUnmodelled } from '../record/list-unmodelled.ts'

export interface BlockLimit {
  line: number
  message: string
  /** A slide shows its effect. */
  isVisible: boolean
}

/** A scene finds its Service by name alone, and draws the one that kubectl wrote last. */
function findAmbiguousServices({ run, records }: Recorder, commands: readonly SceneCommand[]): BlockLimit[] {
  const names = list(run.cluster, 'services').map(({ metadata }) => metadata.name)
  const ambiguous = new Set(names.filter((name, index) => names.indexOf(name) !== index))
  const writes = records.flatMap((record, index) =>
    record.writes.filter(({ resource }) => resource === 'services').map(write => ({ ...write, index })),
  )

  return Array.from(ambiguous, name => ({
    line: commands[writes.findLast(write => write.name === name && write.verb === 'create')?.index ?? 0]!.line,
    message: `not modelled: two Services named "${name}": the scene can show the other one's pods. Rename one`,
    isVisible: writes.at(-1)?.name === name,
  }))
}

/** The recorder has one record for each command. */
export function listBlockLimits(
  recorder: Recorder,
  begin: readonly SceneCommand[],
  shown: readonly SceneCommand[],
): BlockLimit[] {
  const { records } = recorder
  const commands = [...begin, ...shown]

  // A caption explains a refused pod.
  const limits = listUnmodelled(recorder, records.slice(begin.length))
    .filter(({ type }) => type !== 'refused-pods')
    .map(({ record, message, isVisible }) => ({ line: commands[records.indexOf(record)]!.line, message, isVisible }))

  return [...limits, ...findAmbiguousServices(recorder, commands)]
}

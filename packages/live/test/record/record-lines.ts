import type { RecorderOptions } from '../../record.ts'
import type { ShownCommand } from '../../records.ts'
import { createRecorder, endSetup, readListedCommand, recordCommand, startRecordedCluster } from '../../record.ts'

/** Records commands as a watch does, and returns what it may publish of each. */
export async function recordLines(
  commands: readonly string[],
  { setup = [], ...options }: RecorderOptions & { setup?: readonly string[] } = {},
): Promise<ShownCommand[]> {
  const recorder = createRecorder(startRecordedCluster({ nodes: 2 }), { showsData: true, ...options })
  for (const index of setup.keys()) {
    await recordCommand(recorder, readListedCommand(setup, index))
    endSetup(recorder)
  }

  const shown: ShownCommand[] = []
  for (const index of commands.keys())
    shown.push((await recordCommand(recorder, readListedCommand(commands, index))).shown)
  return shown
}

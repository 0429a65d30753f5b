import type { LabInput } from './input/lab-input.ts'
import type { RecordedLab } from './script/record-lab.ts'
import { defineScene } from '#scene'
import { readLabInput } from './input/lab-input.ts'
import { recordLab } from './script/record-lab.ts'
import { showLab } from './script/show-lab.ts'

/** `scheduler-decision` with `commands`: each command's change, and the decisions that follow it. */
export default defineScene<LabInput & { recording?: RecordedLab }>({
  name: 'scheduler-lab',
  get example() {
    return readLabInput({ commands: [] })
  },
  read: readLabInput,
  prepare: async input => ({ ...input, recording: await recordLab(input) }),

  script({ recording }, show, warn) {
    if (!recording) throw new Error('The commands have not run yet. Play this input with prepareAndPlay().')
    showLab(recording, show, warn)
  },
})

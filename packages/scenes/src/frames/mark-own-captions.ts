const MARK = { hasCaptions: true }

function dependsOnCaptions(scene: unknown, input: unknown = {}): boolean {
  if (typeof input !== 'object' || Array.isArray(input)) return false
  if (scene !== 'etcd-watch') return scene === 'scheduler-decision'

  const fields = Object.keys(input ?? {})
  return fields.includes('writes') || fields.every(field => field === 'part')
}

/** An author's captions go by position and may quote numbers, so a scene that has them keeps fixed steps and numbers. */
export function markOwnCaptions<Input>(scene: unknown, input: Input, captions: unknown): Input {
  return captions && dependsOnCaptions(scene, input) ? { ...input, ...MARK } : input
}

/** Whether the input is the scene's own example, with the author's captions. */
export function isCaptionedExample(input: unknown): boolean {
  return JSON.stringify(input) === JSON.stringify(MARK)
}

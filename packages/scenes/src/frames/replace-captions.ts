/** Applies the `captions` prop: one item per step, where `null` or an empty string keeps the step's own caption. */
export function replaceCaptions<Step extends { caption: string }>(steps: readonly Step[], captions: unknown): Step[] {
  return steps.map((step, index) => {
    const caption: unknown = Array.isArray(captions) ? captions[index] : undefined
    return typeof caption === 'string' && caption.trim() !== '' ? { ...step, caption } : step
  })
}

/** Lists the captions that aren't shown, as `path: message`. */
export function checkCaptions(captions: unknown, stepCount: number): string[] {
  if (captions === undefined || captions === null) return []
  if (!Array.isArray(captions)) return ['captions: expected a list with one caption per step']

  const warnings = captions.flatMap((caption: unknown, index) =>
    typeof (caption ?? '') === 'string' ? [] : [`captions[${index}]: expected a string, or null to keep the caption`],
  )
  const unused = captions.findIndex((caption: unknown, index) => index >= stepCount && caption)
  if (unused >= 0)
    warnings.push(`captions[${unused}]: the scene ends at step ${stepCount}. Remove the captions after that step`)
  return warnings
}

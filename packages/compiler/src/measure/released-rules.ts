/** Text is measured far from the blocks that `isReleased` marks, so this switch tells the measurements. */
let isReleased = false

/** Whether slides must break where they did in release 8beba6ae, to find out what `slide: this, hide only` hid there. */
export function usesReleasedRules(): boolean {
  return isReleased
}

export function withReleasedRules<T>(layOut: () => T): T {
  isReleased = true
  try {
    return layOut()
  } finally {
    isReleased = false
  }
}

/** Counts from noon, because a story can continue past midnight. */
export function toMinutesSinceNoon(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number)
  return ((hours + 12) % 24) * 60 + minutes
}

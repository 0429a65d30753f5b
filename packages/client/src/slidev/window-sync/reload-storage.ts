/** Values that a tab keeps across a reload. A duplicated tab inherits sessionStorage but must not inherit these. */

export function saveForReload(key: string, value: unknown): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(value))
  } catch {
    // Storage is blocked, as in a sandboxed iframe.
  }
}

export function readAfterReload<Value>(key: string): Value | undefined {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  try {
    const saved = navigation?.type === 'reload' ? sessionStorage.getItem(key) : null
    return saved === null ? undefined : JSON.parse(saved)
  } catch {
    return undefined
  }
}

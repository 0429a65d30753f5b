let loading: Promise<unknown> = Promise.resolve()

/** Runs one dynamic import at a time: jiti, which Node 20 uses, gives parallel imports a half-evaluated module. */
export function importInSequence<T>(load: () => Promise<T>): Promise<T> {
  return (loading = loading.then(load, load)) as Promise<T>
}

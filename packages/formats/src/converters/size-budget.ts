export class SizeLimitError extends Error {
  /** In bytes. */
  readonly limit: number

  constructor(limit: number) {
    super(`the file unpacks to more than ${limit / 1e6} MB`)
    this.name = 'SizeLimitError'
    this.limit = limit
  }
}

/** Counts bytes against a limit, and throws a `SizeLimitError` once they exceed it. */
export type SizeBudget = (bytes: number) => void

export function createSizeBudget(limit: number): SizeBudget {
  let total = 0
  return bytes => {
    total += bytes
    if (total > limit) throw new SizeLimitError(limit)
  }
}

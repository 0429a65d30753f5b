import { clearParseCache } from './markdown/parse.ts'
import { clearSectionCache } from './section-cache.ts'
import { clearVerifiedSlides } from './serialize/verify-round-trip.ts'

/** Makes the next compilation start from scratch, for tests and benchmarks. */
export function clearCaches(): void {
  clearParseCache()
  clearSectionCache()
  clearVerifiedSlides()
}

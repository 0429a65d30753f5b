import { clearSectionCache } from './layout/section-cache.ts'
import { clearVerifiedSlides } from './output/slidev/verify-round-trip.ts'
import { clearParseCache } from './parse/markdown/parse.ts'

/** Makes the next compilation start from scratch, for tests and benchmarks. */
export function clearCaches(): void {
  clearParseCache()
  clearSectionCache()
  clearVerifiedSlides()
}

import type { Syntax } from './dialect.ts'
import { parseInclude } from '../includes/parse-include.ts'
import { collectInclude } from './shared/collected-content.ts'

/** Lines that include a file, in any tool's syntax. */
export const includeLines: Syntax = {
  line({ line, at, collected }) {
    const inclusion = parseInclude(line, at)
    return inclusion && collectInclude(collected, inclusion)
  },
}

import { anyOf } from '../words/any-of.ts'
import { lesser } from '../words/of-headings.ts'

const RE_LESSER = new RegExp(`^(?:\\d+\\.? )?(?:${anyOf(lesser)}|appendix(?: .*)?)$`, 'iu')

/** Whether a heading names a part that no talk needs: in a short one it goes first. */
export function isLesser(heading: string): boolean {
  return RE_LESSER.test(heading.replace(/[^\p{L}\p{N}\s.]+/gu, ' ').replace(/\s+/g, ' ').trim().replace(/\.$/, ''))
}

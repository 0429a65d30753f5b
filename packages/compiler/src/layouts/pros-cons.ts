import type { RootContent } from 'mdast'
import { isLabel } from '../markdown/blocks.ts'

/** Whether blocks are two lists, each below a bold label. */
export function isProsAndCons([first, pros, second, cons, ...others]: RootContent[]): boolean {
  return (
    others.length === 0 &&
    [first, second].every(block => block !== undefined && isLabel(block)) &&
    [pros, cons].every(block => block?.type === 'list')
  )
}

import type { RootContent } from 'mdast'

/** The first word of a note that an outline's `script:` comment became. */
export const SCRIPT_LABEL = 'podium-script'

export function isScript({ data }: RootContent): boolean {
  return data?.scriptLineOffset !== undefined
}

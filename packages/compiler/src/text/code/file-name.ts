import type { Code, RootContent } from 'mdast'
import { toPlainText } from '../../model/nodes.ts'
import { countCodeColumns } from '../measure/text-metrics.ts'

/** Brackets with only numbers are reveal.js's line highlights. */
const RE_FILE_NAME = /\[(?![\d\s,|:-]*\])([^\]]+)\]|\b(?:title|filename|file)=(?:"([^"]+)"|'([^']+)'|([^\s"'}]+))/
const MAX_FILE_NAME_LENGTH = 50

/** Reads `ts [retry.ts]` or `ts title="retry.ts"`. */
export function getCodeFileName({ meta }: Code): string | undefined {
  const name = RE_FILE_NAME.exec(meta ?? '')
    ?.slice(1)
    .find(Boolean)
    ?.trim()
  return name && countCodeColumns(name) <= MAX_FILE_NAME_LENGTH ? name : undefined
}

/** Returns the title of a code block among other blocks, unless the heading or text above it already says it. */
export function findCodeLabel(block: RootContent, previous: RootContent | undefined): string | undefined {
  const name = block.type === 'code' ? getCodeFileName(block) : undefined
  const isNamed = name && previous && previous.type !== 'code' && toPlainText(previous).includes(name)
  return isNamed ? undefined : name
}

import type { CodeblockTransformer, TransformersSetup } from '@slidev/types'
import { createUnfoldAnimation } from '../src/build-animation-steps.ts'
import { loadMermaid } from '../src/load-mermaid.ts'
import { readDiagram } from '../src/read-diagram.ts'

/** ```` ```mermaid {6|7-8|all} {scale: 0.8} ````: lines as for Slidev's code, then its options for a diagram. */
const RE_FENCE = /^mermaid(?:\s*\{([\w,|\-* ]+)\})?(?:\s*(\{.*\}))?$/

function formatAttribute(name: string, value: string) {
  return `${name}="${value.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;')}"`
}

let mermaid: any

const unfold: CodeblockTransformer = async fence => {
  const [whole, lineRanges, options = ''] = fence.info.match(RE_FENCE) ?? []
  if (whole === undefined) return undefined
  mermaid ??= loadMermaid(fence.options.clientRoot)
  const animation = await createUnfoldAnimation(fence.code, lineRanges, text => readDiagram(mermaid, text)).catch(
    () => undefined,
  )
  if (animation) {
    const attributes = [
      formatAttribute('code', fence.code),
      formatAttribute('animationJson', JSON.stringify(animation)),
    ]
    return `<UnfoldingDiagram ${options && `v-bind="${options}"`} ${attributes.join(' ')} />`
  }
  // Leave static or invalid diagrams to Slidev, without the line ranges that it doesn't support.
  fence.info = `mermaid ${options}`
  return undefined
}

const setup: TransformersSetup = () => ({ codeblocks: [unfold] })
export default setup

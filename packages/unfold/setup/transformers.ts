import type { CodeblockTransformer, TransformersSetup } from '@slidev/types'
import { createUnfoldAnimation } from '../src/build-animation-steps.ts'
import { getDiagramBody } from '../src/diagram-type.ts'
import { loadMermaid } from '../src/load-mermaid.ts'
import { readDiagram } from '../src/read-diagram.ts'
import { assertDiagramSize } from '../src/size-limit.ts'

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

  try {
    await assertDiagramSize(mermaid, fence.code)
  } catch (error) {
    const place = fence.slide ? `slide ${fence.slide.index + 1}: ` : ''
    console.warn(`[unfold] ${place}${(error as Error).message}. The diagram is shown as code`)
    // Readers of the drawing would never see its comments.
    return `<pre class="slidev-code" ${formatAttribute('v-text', JSON.stringify(getDiagramBody(fence.code)))}></pre>`
  }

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

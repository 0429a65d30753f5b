/** Keeps code and its output, as in a notebook cell, on one slide. */
import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { fitsBeside } from '../fit/fit-comparison.ts'
import { keepInOneStack } from '../fit/fit-stacked-blocks.ts'

function isOutput(block: RootContent): boolean {
  return block.type === 'code' ? block.meta === 'output' : ['table', 'math'].includes(block.type) || isImageBlock(block)
}

/** Whether two columns are a code block and what it produced. */
export function isCodeCell([input = [], outputs = [], ...others]: RootContent[][]): boolean {
  const [code, ...printed] = input
  return code?.type === 'code' && others.length === 0 && outputs.length > 0 && [...printed, ...outputs].every(isOutput)
}

/**
 * Puts a plot beside its code, and other output below it, or beside it if only that fits. Returns undefined if the code is
 * too long for a plot, or if the cell fits only without the text above it.
 */
export function arrangeCodeCell(slide: Slide): Slide | undefined {
  const blocks = slide.slots.flatMap(({ nodes }) => nodes)
  if (!blocks.some(isImageBlock)) {
    const arrange = (body: RootContent[]) => {
      const stack = keepInOneStack(slide, [...body, ...blocks])
      const [, output] = slide.slots
      const isNarrow =
        output?.nodes.every(({ type }) => type === 'code') && fitsBeside({ ...slide, body, slots: [output] })
      const beside = isNarrow && fitsBeside({ ...slide, body }, true) ? { ...slide, body } : undefined
      return stack ?? beside
    }
    const tall: Slide = { ...slide, layout: 'stack', body: [...slide.body, ...blocks], slots: [] }
    return arrange(slide.body) ?? (slide.body.length > 0 && arrange([]) ? undefined : tall)
  }
  const [code, plot] = slide.slots
  const isSinglePlot = plot?.nodes.length === 1 && code?.nodes.every(({ type }) => type === 'code')
  return code && isSinglePlot && fitsBeside({ ...slide, slots: [code] }, true) ? slide : undefined
}

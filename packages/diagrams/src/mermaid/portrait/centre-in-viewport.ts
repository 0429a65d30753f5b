import { formatNumber } from '../svg-utils.ts'
import { PORTRAIT_WIDTH } from './size.ts'

/** Pads every diagram to the same width, so that all scale alike on any phone. */
export function centreInViewport(svg: string): string {
  return svg.replace(
    /viewBox="0 0 ([\d.]+) ([\d.]+)" width="[\d.]+"/,
    (_, contentWidth: string, height: string) =>
      `viewBox="${formatNumber((Number(contentWidth) - PORTRAIT_WIDTH) / 2)} 0 ${PORTRAIT_WIDTH} ${height}" width="${PORTRAIT_WIDTH}"`,
  )
}

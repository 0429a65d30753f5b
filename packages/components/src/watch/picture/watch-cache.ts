/** The API server's watch cache, and the arrow that forks from it to each stream that gets an event. */
import type { Box, Shape } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import { CHANGE, drawArrow, fadeIn, fillBox, wipe } from '#scenes/charts'
import { createPath, edge, getColour, paper, soft, splitInTwoLines } from '#scenes/shapes'
import { getBottom, getMiddleY } from './layout.ts'
import { drawFittedText } from './text.ts'
import { drawHorizontalArrow } from './tokens.ts'

const BRANCH_WIDTH = 6

function drawBranch(cache: Box, stream: Box, colour: string): Shape[] {
  const x = cache.x + cache.w / 2
  const y = getMiddleY(stream)
  const isLevel = y > cache.y && y < getBottom(cache)
  if (isLevel) return drawHorizontalArrow({ from: cache.x + cache.w, to: stream.x, y }, colour)

  const start = [x, y <= cache.y ? cache.y : getBottom(cache)] as const
  return drawArrow([start, [x, y], [stream.x, y]], colour)
}

/** On a phone, one line joins the cache to the connector of all the streams. */
function drawFork({ canvas, step, layout: { apiServer, cache, rows }, times }: WatchContext): void {
  const colour = getColour('kube-apiserver')
  const motion = wipe(canvas.isPortrait ? 'down' : 'right', times.dispatched, CHANGE)

  if (canvas.isPortrait) {
    const line = `M${apiServer.x + apiServer.w / 2} ${getBottom(cache)}V${getBottom(apiServer)}`
    const shapes = [createPath(line, { stroke: colour, width: BRANCH_WIDTH, cap: 'butt' })]
    return canvas.add('cache/branch', apiServer, shapes, motion)
  }

  for (const [index, { id, event }] of step.watchers.entries()) {
    if (!event) continue

    const stream = step.fanOut ? { ...cache, x: apiServer.x + apiServer.w } : rows[index]!.stream
    canvas.add(`branch/${id}/${event.revision}`, apiServer, drawBranch(cache, stream, colour), motion)
  }
}

/** It appears with its first event, and is grey while the step doesn't use it. */
export function drawWatchCache(context: WatchContext): void {
  const { canvas, step, layout, times } = context
  if (step.cacheState === 'empty') return

  const isActive = step.cacheState === 'current'
  const colour = getColour('kube-apiserver')
  const style = { anchor: 'middle', weight: 700, size: 21, fill: isActive ? colour : soft } as const
  const paragraphs = splitInTwoLines(canvas.t('watch-cache')).map(text => ({ text, style }))
  const shapes = [
    fillBox(layout.cache, { fill: paper, stroke: isActive ? colour : edge, width: 2 }),
    drawFittedText(layout.cache, paragraphs),
  ]

  canvas.add('cache', layout.cache, shapes, times.reported !== undefined && fadeIn(times.reported))
  if (step.watchers.some(({ event }) => event)) drawFork(context)
}

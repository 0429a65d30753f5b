/** What the talk's illustrations import. It is private, and runs in Node and in browsers. */
export type { PageStep } from '#cli/markup'
export { getMessages } from '#client/messages'
export { escapeHtml } from '#client/text'
export type { Language } from '#client/translate'
export { parseQuantity, toMilliValue } from '#cluster/quantity'
export type { SlideConfig } from '#compiler/config'
export type { ActorName, SymbolName } from '#diagrams/symbols'
export type { IllustrationFrame, IllustrationPart } from './src/illustration/frame-parts.ts'
export { addCaptions, createPart, moveParts } from './src/illustration/frame-parts.ts'
export { IllustrationSvg } from './src/illustration/IllustrationSvg.ts'
export type { StaticIllustrations } from './src/reading-view/render-for-reading-view.ts'
export { loadNodeFeedback } from './src/scheduler/controls/load-node-feedback.ts'
export type { NodeInput, PodInput } from './src/scheduler/input/cluster-input.ts'
export type { NodeQuestion } from './src/scheduler/script/explain-node-choices.ts'
export { HIGHLIGHT } from './src/view/draw/charts/chart-builder.ts'
export {
  drawServiceBox,
  drawStripLabel,
  drawTimeStrip,
  drawVisitorFigure,
  drawVisitorLane,
  served,
} from './src/view/draw/charts/visitors.ts'
export { renderShape } from './src/view/draw/shapes-to-svg.ts'
export type { Box, Hue, Shape } from './src/view/draw/shapes.ts'
export {
  apiServerFill,
  createCross,
  createPath,
  createRect,
  createSymbol,
  createText,
  createTick,
  edge,
  faint,
  getActorId,
  getColour,
  getHexagonPathData,
  ink,
  layOutServerName,
  paper,
  raised,
  red,
  round,
  soft,
  splitInTwoLines,
} from './src/view/draw/shapes.ts'
export { measureText } from './src/view/draw/text-metrics.ts'

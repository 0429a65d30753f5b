/** The shapes and colours that drawings are made of. */
export type {
  LocalizedFrame,
  Motion,
  RenderedLine,
  RenderedPart,
  StepDrawing,
  Tween,
} from './src/draw/drawing-pieces.ts'
export { renderPiece } from './src/draw/drawing-pieces.ts'
export type { TimedMessage } from './src/draw/message-order.ts'
export { toIdList } from './src/draw/message-order.ts'
export { renderShape } from './src/draw/shapes-to-svg.ts'
export type { Box, Hue, RectStyle, Shape } from './src/draw/shapes.ts'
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
  getBoundingBox,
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
  TERMINAL,
} from './src/draw/shapes.ts'
export { measureText } from './src/draw/text-metrics.ts'

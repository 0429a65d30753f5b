/** What the talk's illustrations import. It is private, and runs in Node and in browsers. */
export type { Point } from '#base/geometry'
export type { CodeFigure } from '#cli/markup'
export { getMessages } from '#client/messages'
export type { MessageFormatter } from '#client/messages'
export { escapeHtml } from '#client/text'
export type { Language } from '#client/translate'
export { parseQuantity, toMilliValue } from '#cluster/quantity'
export type { SlideConfig } from '#compiler/config'
export { findBlockingTaint, findFailedFilter, loadNodeFeedback } from '#components/questions'
export type { NodeInput, NodeQuestion, PodInput } from '#components/questions'
export type { ActorName, SymbolName } from '#diagrams/symbols'
export {
  createLabel,
  drawBoardTab,
  drawCard,
  drawClue,
  drawCrowd,
  drawHeader,
  drawLoadBalancer,
  drawLoop,
  drawLoopArc,
  drawNoticeBoard,
  drawRobot,
  drawRoute,
  drawSleep,
  drawSmallWheel,
  drawStopwatch,
  drawStripLabel,
  drawSuccessBadge,
  drawTimeStrip,
  drawTraffic,
  drawUnreadyPod,
  drawVisitorFigure,
  drawWheel,
  getPhasePoint,
  HIGHLIGHT,
  served,
  WATCH_DASH,
  wrapText,
} from '#scenes/charts'
export type { IllustrationDefinition, IllustrationFrame, IllustrationPart } from '#scenes/illustration'
export {
  addCaptions,
  createPart,
  defineIllustration,
  IllustrationSvg,
  moveParts,
  showBetween,
} from '#scenes/illustration'
export { DEFAULT_POD_COLOUR, drawBlockPod, drawJar, layOutJars } from '#scenes/jars'
export type { Jar, JarLayout, JarPart, JarPod, PodColour } from '#scenes/jars'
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
  measureText,
  paper,
  raised,
  red,
  renderShape,
  round,
  soft,
  splitInTwoLines,
  TERMINAL,
} from '#scenes/shapes'
export type { Box, Hue, Shape } from '#scenes/shapes'
export type { StaticIllustrations } from './src/reading-view/render-for-reading-view.ts'

/** The canvas, motions and shared parts of charts. */
export type { CardStatus, CardStyle, PodState } from './src/draw/charts/board-cards.ts'
export { drawCard, drawPin, drawPod, drawPodCard, getCardFace, READY } from './src/draw/charts/board-cards.ts'
export type { ChartCanvas, LabelStyle } from './src/draw/charts/chart-builder.ts'
export {
  centreLabel,
  createBox,
  createLabel,
  drawArrow,
  drawComponentBox,
  drawPodHexagon,
  drawStackedName,
  drawText,
  fillBox,
  getCentre,
  getSquare,
  HIGHLIGHT,
  measureLabel,
  wrapText,
} from './src/draw/charts/chart-builder.ts'
export { drawClue } from './src/draw/charts/clue-note.ts'
export {
  centreLines,
  clampLines,
  LINE_HEIGHT,
  pickFittingText,
  wrapAnywhere,
  wrapFittingText,
} from './src/draw/charts/fit-text.ts'
export { drawLoadBalancer } from './src/draw/charts/load-balancer.ts'
export { drawLoopArc, getPhasePoint } from './src/draw/charts/loop-ring.ts'
export {
  CHANGE,
  count,
  createOverlay,
  fadeIn,
  LEAD,
  morph,
  popIn,
  slideIn,
  TRIP,
  wipe,
} from './src/draw/charts/motion-presets.ts'
export { drawBoardTab, drawHeader, drawNoticeBoard, TAB_HEIGHT } from './src/draw/charts/notice-board.ts'
export type { Table } from './src/draw/charts/output-table.ts'
export { formatTable } from './src/draw/charts/output-table.ts'
export type { LoopState } from './src/draw/charts/robot.ts'
export { drawLoop, drawRobot, drawSleep } from './src/draw/charts/robot.ts'
export { drawRoute, WATCH_DASH } from './src/draw/charts/routes.ts'
export { drawStopwatch } from './src/draw/charts/stopwatch.ts'
export { drawUnreadyPod } from './src/draw/charts/unready-pod.ts'
export {
  drawCrowd,
  drawStripLabel,
  drawSuccessBadge,
  drawTimeStrip,
  drawTraffic,
  drawVisitorFigure,
  served,
} from './src/draw/charts/visitors.ts'
export { drawSmallWheel, drawWheel } from './src/draw/charts/wheel.ts'
export { fitsCommand, getCommandColumns, wrapColumns, wrapOutput } from './src/draw/charts/workload-layout.ts'

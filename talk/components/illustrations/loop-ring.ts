export { drawLoopArc, getPhasePoint } from '#kubernetes/drawing'

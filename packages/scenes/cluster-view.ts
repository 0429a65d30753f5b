/** The Vue component that shows a drawing, also outside a slide. */
export { ClusterView } from './src/player/ClusterView.ts'

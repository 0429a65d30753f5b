/** The frame and footer of a slide, for a component that prints extra pages. */
export { default as SlideFooter } from './src/slide/SlideFooter.vue'
export { default as SlideFrame } from './src/slide/SlideFrame.vue'
export { useExtraPrintPages } from './src/slide/useExtraPrintPages.ts'

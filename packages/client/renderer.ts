/** Renders slides in a page without Slidev. */
export { default as Diagram } from './src/diagram/Diagram.vue'
export { htmlToVNodes } from './src/renderer/html-to-vnodes.ts'
export type { HtmlSlide } from './src/renderer/render-slide.ts'
export { renderSlide } from './src/renderer/render-slide.ts'
export type { RenderContext } from './src/renderer/slide-context.ts'
export { provideSlideContext, slideContextKey } from './src/renderer/slide-context.ts'
export { default as SlideTop } from './src/slidev/slide-top.vue'

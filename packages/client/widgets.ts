/** Small components that also work outside a slide. */
export { default as ActorSymbol } from './src/slide/ActorSymbol.vue'
export { default as QrCode } from './src/slide/QrCode.vue'

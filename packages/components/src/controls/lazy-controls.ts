import { defineAsyncComponent } from 'vue'

/** Only the module of a scene with controls imports this, so other decks are built without the simulator. */
export const SlideControls = defineAsyncComponent(() => import('./SlideControls.vue'))

import { defineAsyncComponent } from 'vue'

const loadControls = () => import('./SlideControls.vue')

// The dev server may be busy or stopped once the slide is shown, so its controls are prefetched with it.
if (import.meta.hot) void loadControls()

/** Only the module of a scene with controls imports this, so other decks are built without the simulator. */
export const SlideControls = defineAsyncComponent(loadControls)

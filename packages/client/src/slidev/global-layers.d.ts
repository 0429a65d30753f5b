/** The `global-top.vue` files of the deck, its theme and its addons, as one component. */
declare module '#slidev/global-layers' {
  export const GlobalTop: import('vue').Component
}

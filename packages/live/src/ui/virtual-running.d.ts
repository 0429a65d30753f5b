/** Generated from the scenes by `packages/kubernetes/src/vite/live-scenes-plugin.ts`. */
declare module 'virtual:podium/running' {
  export const scenes: Readonly<Record<string, import('#scenes/slide').LiveSceneLoader>>
}

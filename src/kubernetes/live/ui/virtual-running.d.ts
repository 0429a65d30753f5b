/** Generated from the scenes by `src/kubernetes/vite/live-scenes-plugin.ts`. */
declare module 'virtual:podium/running' {
  type BoardFrame = import('../../scenes/frame.ts').BoardFrame

  export const scenes: Readonly<
    Record<
      string,
      () => Promise<{
        frames: readonly BoardFrame[]
        /** Serialized clusters by zero-based step, gzipped and base64-encoded. */
        clusters: Readonly<Record<string, () => Promise<{ default: string }>>>
      }>
    >
  >
}

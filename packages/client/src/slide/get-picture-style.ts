import type { CSSProperties, VNode } from 'vue'

/** Passes an image's proportions to the styles, which can't read its attributes. */
export function getPictureStyle(nodes: VNode[] = []): CSSProperties | undefined {
  const { width, height } = nodes.find(({ type }) => type === 'img')?.props ?? {}
  const ratio = Number(width) / Number(height)

  return ratio > 0 && Number.isFinite(ratio) ? { '--picture-ratio': ratio } : undefined
}

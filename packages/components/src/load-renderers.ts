import type { ChartRenderers } from '#scenes/draw'
import type { SceneFrame } from '#scenes/frames'
import { CHART_RENDERERS } from './draw-scene.ts'

/** Returns the renderers that these frames need. The lab's is imported on demand, because most decks have no lab. */
export async function loadRenderers(frames: readonly SceneFrame[]): Promise<ChartRenderers> {
  if (frames[0]?.chart?.type !== 'scheduling-lab') return CHART_RENDERERS

  const { LAB_RENDERER } = await import('./scheduler/lab/picture/index.ts')
  return { ...CHART_RENDERERS, 'scheduling-lab': LAB_RENDERER }
}

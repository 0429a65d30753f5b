import { liveSceneLoaders } from '#scenes/slide'

/**
 * Fetches the cluster of a scene step.
 * @throws Error if the step has no cluster
 */
export async function loadSceneStep(name: string) {
  const [scene = '', step = ''] = name.split('/')
  const load = liveSceneLoaders.get(scene) ?? (await import('virtual:podium/running')).scenes[scene]
  const loaded = await load?.()
  const cluster = await loaded?.clusters[step]?.()
  if (!loaded || !cluster) throw new Error(`No cluster begins at ${name}`)
  return { name, cluster: cluster.default, frames: loaded.frames, step: Number(step) }
}

/**
 * Fetches the cluster of a scene step.
 * @throws Error if the step has no cluster
 */
export async function loadSceneStep(name: string) {
  const [scene = '', step = ''] = name.split('/')
  const { scenes } = await import('virtual:podium/running')
  const loaded = await scenes[scene]?.()
  const cluster = await loaded?.clusters[step]?.()
  if (!loaded || !cluster) throw new Error(`No cluster begins at ${name}`)
  return { name, cluster: cluster.default, frames: loaded.frames, step: Number(step) }
}

import type { ControlsOptions } from '#scenes/slide'
import { resolveProjectPath } from '#base/paths'
import { evaluateModule } from '#cli/evaluate'
import { isReactiveScene } from '#scenes/slide'

const RESOLVER_FILE = resolveProjectPath('packages/components/src/controls/resolve-controls-options.ts')

/** Runs `resolveControlsOptions` and caches the result, because reading the snippets loads part of the simulator. */
export async function loadControlsOptions(name: string, input: unknown): Promise<ControlsOptions | undefined> {
  if (!isReactiveScene(name)) return undefined

  const code = `import { resolveControlsOptions } from ${JSON.stringify(RESOLVER_FILE)}
export default resolveControlsOptions(...JSON.parse(${JSON.stringify(JSON.stringify([name, input]))})) ?? null`
  return (await evaluateModule<ControlsOptions | null>(code)).value ?? undefined
}

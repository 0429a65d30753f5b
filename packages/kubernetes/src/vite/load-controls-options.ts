import type { ControlsOptions } from '#scenes/slide'
import { resolveProjectPath } from '#base/paths'
import { evaluateModules } from '#cli/evaluate'
import { isReactiveScene } from '#scenes/slide'

const RESOLVER_FILE = resolveProjectPath('packages/components/src/controls/resolve-controls-options.ts')

interface ResolverModule {
  resolveControlsOptions: (name: string, input: unknown) => ControlsOptions | undefined
}

/** Runs `resolveControlsOptions` and caches the result, because reading the snippets loads part of the simulator. */
export async function loadControlsOptions(name: string, input: unknown): Promise<ControlsOptions | undefined> {
  if (!isReactiveScene(name)) return undefined

  const { value } = await evaluateModules({
    entries: [RESOLVER_FILE],
    key: [name, input],
    run: ({ resolveControlsOptions }: ResolverModule) => resolveControlsOptions(name, input) ?? null,
  })
  return value ?? undefined
}

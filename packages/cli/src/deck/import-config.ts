import type { TransformOptions, TransformResult } from 'jiti'

/** The latest transform of each file. Babel would otherwise take longer than the article on every save. */
const transforms = new Map<string | undefined, { input: string; result: TransformResult }>()

/** Imports a deck config. Every call evaluates it and its TypeScript imports again. Node caches JavaScript modules. */
export async function importConfig(path: string): Promise<unknown> {
  const { createJiti } = await import('jiti')
  // Provided directly, so that the import also works with a global installation.
  const virtualModules = { 'podium-slides': { ...(await import('#compiler')), ...(await import('#compiler/config')) } }
  const runBabel = createJiti(path, { fsCache: false }).options.transform!

  function transform(options: TransformOptions): TransformResult {
    const input = JSON.stringify(options)
    const cached = transforms.get(options.filename)
    const result = cached?.input === input ? cached.result : runBabel(options)
    transforms.set(options.filename, { input, result })
    return result
  }

  return createJiti(path, { fsCache: false, moduleCache: false, virtualModules, transform }).import(path, {
    default: true,
  })
}

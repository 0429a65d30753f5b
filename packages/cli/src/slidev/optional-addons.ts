import { readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { slidevRequire } from './slidev-packages.ts'

interface BuiltinAddon {
  /** Whether the user has to install it. */
  optional?: boolean
  shouldActivate: (context: { slides?: unknown[] }) => boolean
}

/** Slidev's package doesn't export this table. Its chunk has a hashed name and minified exports. */
async function importBuiltinAddons(): Promise<BuiltinAddon[]> {
  const folder = join(dirname(slidevRequire.resolve('@slidev/cli/package.json')), 'dist')
  const chunk = readdirSync(folder).find(name => name.startsWith('addons-'))!
  const exports: Record<string, { BUILTIN_ADDONS?: BuiltinAddon[] }> = await import(
    pathToFileURL(join(folder, chunk)).href
  )

  return Object.values(exports).flatMap(value => value.BUILTIN_ADDONS ?? [])
}

const changedAddons = new WeakSet<BuiltinAddon>()

/**
 * Leaves it to the headmatter to activate an addon that Slidev doesn't ship. Otherwise a `typst` code block, or
 * `v-anime` in a sentence, makes the dev server ask to install a package, and fails a build.
 */
export async function ignoreAddonMentions(): Promise<void> {
  for (const addon of await importBuiltinAddons()) {
    if (!addon.optional || changedAddons.has(addon)) continue

    const { shouldActivate } = addon
    addon.shouldActivate = context => shouldActivate({ ...context, slides: [] })
    changedAddons.add(addon)
  }
}

import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'

interface IconSet {
  icons: Record<string, { body: string }>
  aliases: Record<string, { parent: string }>
}

const require = createRequire(import.meta.url)

let iconSet: IconSet | undefined

function loadIconSet(): IconSet {
  iconSet ??= JSON.parse(readFileSync(require.resolve('@iconify-json/ph/icons.json'), 'utf8')) as IconSet
  return iconSet
}

/** Returns the markup of a Phosphor icon, on a 256 × 256 grid. */
export function findIcon(name: string): string | undefined {
  const { icons, aliases } = loadIconSet()
  return icons[aliases[name]?.parent ?? name]?.body
}

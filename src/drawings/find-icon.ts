import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { closestMatch } from 'leven'

interface IconSet {
  icons: Record<string, { body: string }>
  aliases: Record<string, { parent: string }>
}

const require = createRequire(import.meta.url)

const RE_WEIGHT = /-(?:bold|duotone|fill|light|thin)$/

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

findIcon.suggest = (name: string): string | undefined => {
  const names = Object.keys(loadIconSet().icons).filter(known => !RE_WEIGHT.test(known))
  const [firstWord] = name.split('-')
  return closestMatch(name, names, { maxDistance: 2 }) ?? names.find(known => known.split('-')[0] === firstWord)
}

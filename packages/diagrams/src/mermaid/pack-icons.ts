/** Icons such as `logos:aws`, which come from an `@iconify-json` package. */
import { getDiagramType } from '#unfold/mermaid'

export interface PackIcon {
  viewBox: string
  /** SVG markup. */
  body: string
}

/** What is installed of the icons that a diagram names. */
export interface DiagramIcons {
  /** By package name. */
  versions: Record<string, string>
  /** By full name. */
  icons: Record<string, PackIcon>
}

/** Mermaid can't forget a pack, so an icon is registered under a name that no other diagram has. */
export const REGISTERED_PREFIX = 'podium-'

/** In an architecture diagram, and in a flowchart's node. Mermaid's built-in icons have no prefix. */
const ICON_PATTERNS: Record<string, RegExp> = {
  architecture: /^[ \t]*(?:service|group)[ \t]+[\w-]+[ \t]*\(([\w-]+:[\w-]+)/g,
  flowchart: /\bicon:\s*["']([\w-]+:[\w-]+)/g,
}

export function getPackageName(icon: string): string {
  return `@iconify-json/${icon.split(':')[0]}`
}

/** Lists the icons that a pack could supply, with their zero-based lines. */
export function listPackIcons(source: string): { name: string; line: number }[] {
  const type = getDiagramType(source).replace(/^graph$/, 'flowchart')
  if (!Object.hasOwn(ICON_PATTERNS, type)) return []

  return source.split('\n').flatMap((text, line) => {
    const matches = /^\s*%%/.test(text) ? [] : [...text.matchAll(ICON_PATTERNS[type]!)]
    return matches.map(([, name]) => ({ name: name!, line }))
  })
}

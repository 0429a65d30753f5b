/** Finds the files that define illustrations. It reads them as text, because importing them all takes a second. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { UserError } from '#base/errors'
import { projectRoot } from '#base/paths'
import content from '#extension/content'
import { toPascalCase } from './slidev/read-component-tags.ts'

export const RE_DEFINITION = /^export default defineIllustration\(/m

const RE_CLICKS = /^export default defineIllustration\([\s\S]*?\bclicks: (?:(\d+)|\{([^}]*)\})/m
const RE_VIEW_CLICKS = /([\w-]+)['"]?: (\d+)/g

/** `my-picture.ts` defines `<MyPicture>`. */
export function getIllustrationName(file: string): string {
  return toPascalCase(basename(file, '.ts'))
}

function listScripts(root: string): string[] {
  if (!content.illustrations) return []

  const folder = join(root, content.illustrations)
  const names = existsSync(folder) ? readdirSync(folder) : []
  // An editor's lock files start with a dot, and may be broken links.
  return names.filter(name => name.endsWith('.ts') && !name.startsWith('.')).map(name => join(folder, name))
}

export function hasDefinition(file: string): boolean {
  return RE_DEFINITION.test(readFileSync(file, 'utf8'))
}

export function listIllustrationFiles(): string[] {
  return listScripts(projectRoot).filter(hasDefinition)
}

export function findIllustrationFile(name: string, root = projectRoot): string | undefined {
  return listScripts(root).find(file => getIllustrationName(file) === name && hasDefinition(file))
}

/**
 * Reads a definition's clicks, by view. A number is that of the view `default`.
 * @throws UserError unless they are a literal
 */
export function readViewClicks(file: string): Map<string, number> {
  const [literal, count, views = ''] = RE_CLICKS.exec(readFileSync(file, 'utf8')) ?? []
  if (!literal) throw new UserError(`${relative('.', file)}: clicks must be a literal. Write, for example, clicks: 2`)
  if (count) return new Map([['default', Number(count)]])

  return new Map(Array.from(views.matchAll(RE_VIEW_CLICKS), ([, view = '', clicks]) => [view, Number(clicks)]))
}

/** Returns 0 for an unknown illustration, which the compiler reports with its slide. */
export function countClicks(name: string, props: Readonly<Record<string, unknown>> = {}): number {
  const file = findIllustrationFile(name)
  const clicks = file ? readViewClicks(file) : undefined
  return clicks?.get(String(props.view ?? props.tells)) ?? clicks?.get('default') ?? 0
}

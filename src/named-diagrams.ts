import { existsSync } from 'node:fs'
import content from '#extension/content'
import { resolveProjectPath } from './paths.ts'

/** Folders of the diagrams that a deck config can name, relative to Podium's folder. */
export const DIAGRAM_FOLDERS: readonly string[] = content.diagrams ?? []

/** Finds the SVG of a named diagram in a language, or else in English. */
export function findNamedDiagram(name: string, language: string): string | undefined {
  return [language.slice(0, 2), 'en']
    .flatMap(code => DIAGRAM_FOLDERS.map(folder => resolveProjectPath(`${folder}/drawn/${name}.${code}.svg`)))
    .find(existsSync)
}

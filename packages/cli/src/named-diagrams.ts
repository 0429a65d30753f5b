import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import content from '#extension/content'

/** Folders of the diagrams that a deck config can name, relative to Podium's folder. */
export const DIAGRAM_FOLDERS: readonly string[] = content.diagrams ?? []

/** Finds the SVG of a named diagram in a language, or else in English. */
export function findNamedDiagram(name: string, language: string): string | undefined {
  return [language.slice(0, 2), 'en']
    .flatMap(code => DIAGRAM_FOLDERS.map(folder => resolveProjectPath(`${folder}/drawn/${name}.${code}.svg`)))
    .find(existsSync)
}

export interface NamedSource {
  name: string
  source: string
}

/** Reads the Mermaid sources of the named diagrams in a language, followed by the English ones that it lacks. */
export function readNamedSources(language: string): NamedSource[] {
  const sources = new Map<string, string>()

  for (const code of [language.slice(0, 2), 'en']) {
    for (const folder of DIAGRAM_FOLDERS.map(resolveProjectPath).filter(existsSync)) {
      for (const file of readdirSync(folder)) {
        const name = basename(file, `.${code}.mmd`)
        if (name !== file && !sources.has(name))
          sources.set(name, readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n'))
      }
    }
  }
  return [...sources].map(([name, source]) => ({ name, source }))
}

import { existsSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import content from '#extension/content'

/** The folder of the diagrams that a deck config can name. */
export const DIAGRAM_FOLDER: string = resolveProjectPath(content.diagrams ?? 'diagrams')

/** Lists the names of the files in that folder, or in its subfolder `drawn`. */
export function listDiagramFiles(subfolder = ''): string[] {
  const folder = join(DIAGRAM_FOLDER, subfolder)
  return existsSync(folder) ? readdirSync(folder).sort() : []
}

/** Finds the SVG of a named diagram in a language, or else in English. */
export function findNamedDiagram(name: string, language: string): string | undefined {
  return [language.slice(0, 2), 'en'].map(code => join(DIAGRAM_FOLDER, `drawn/${name}.${code}.svg`)).find(existsSync)
}

export interface NamedSource {
  name: string
  source: string
}

/** Reads the Mermaid sources of the named diagrams in a language, followed by the English ones that it lacks. */
export function readNamedSources(language: string): NamedSource[] {
  const sources = new Map<string, string>()

  for (const code of [language.slice(0, 2), 'en']) {
    for (const file of listDiagramFiles()) {
      const name = basename(file, `.${code}.mmd`)
      if (name !== file && !sources.has(name))
        sources.set(name, readUtf8File(join(DIAGRAM_FOLDER, file)).replaceAll('\r\n', '\n'))
    }
  }
  return [...sources].map(([name, source]) => ({ name, source }))
}

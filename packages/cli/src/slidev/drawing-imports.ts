import type { ResolvedSlidevOptions } from '@slidev/types'
import type { SlideScriptGenerator } from './slide-script-generator.ts'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { resolveProjectPath, toViteFsUrl } from '#base/paths'
import { findNamedDiagram } from '../named-diagrams.ts'

const RE_DIAGRAM_TAG = /<Diagram\s[^>]*?\bname="([a-z0-9]+(?:-[a-z0-9]+)*)"/g

/**
 * Finds the SVG of each `<Diagram name="ovh-kaas" />`. An article's diagrams are in the deck's images folder. The talk's
 * diagrams are chosen by deck language, with English as the fallback.
 */
export function findDrawingFiles(
  markup: string,
  deckFolder: string,
  language = 'en',
): { name: string; file: string }[] {
  const names = new Set([...markup.matchAll(RE_DIAGRAM_TAG)].map(match => match[1]!))
  return [...names].flatMap(name => {
    const own = join(deckFolder, 'images', `${name}.svg`)
    const file = existsSync(own) ? own : findNamedDiagram(name, language)
    return file ? [{ name, file }] : []
  })
}

/** Reads the SVGs that a deck shows. Their text isn't in its Markdown. */
export function readDeckDrawings({ data, userRoot }: ResolvedSlidevOptions): string[] {
  const markup = data.slides.map(({ content }) => content).join('\n')
  return findDrawingFiles(markup, userRoot).map(({ file }) => readFileSync(file, 'utf8'))
}

/** Imports a slide's diagrams into its own chunk. */
export const importDrawings: SlideScriptGenerator = ({ s, options }) => {
  const language = (options.data.config.htmlAttrs as Record<string, string> | undefined)?.lang
  const found = findDrawingFiles(s.toString(), options.userRoot, language)
  return found.length === 0
    ? []
    : [
        `import { addDrawing } from ${JSON.stringify(toViteFsUrl(resolveProjectPath('packages/client/src/drawing-registry.ts')))}`,
        ...found.map(({ file }, index) => `import drawing${index} from ${JSON.stringify(`${toViteFsUrl(file)}?raw`)}`),
        ...found.map(({ name }, index) => `addDrawing(${JSON.stringify(name)}, drawing${index})`),
      ]
}

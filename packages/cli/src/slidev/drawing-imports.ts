import type { ResolvedSlidevOptions } from '@slidev/types'
import type { SlideScriptGenerator } from './slide-script-generator.ts'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { resolveProjectPath, toViteFsUrl } from '#base/paths'
import { listPhotoUrls } from '#client/pictures'
import { findNamedDiagram } from '../named-diagrams.ts'

const RE_DIAGRAM_TAG = /<Diagram\s[^>]*?\bname="([a-z0-9]+(?:-[a-z0-9]+)*)"/g

/**
 * Finds the SVG of each `<Diagram name="NAME" />`. An article's diagrams are in the deck's images folder. The talk's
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

function formatImport(binding: string, file: string, query = ''): string {
  return `import ${binding} from ${JSON.stringify(toViteFsUrl(file) + query)}`
}

/** Defines `resolvePhotos`. Vite publishes only the files that are imported, and chooses their URLs. */
function importPhotos(urls: string[], deckFolder: string): string[] {
  if (urls.length === 0) return []

  const entries = urls.map((url, index) => `${JSON.stringify(url)}: drawingPhoto${index}`)
  return [
    formatImport('{ replacePhotoUrls }', resolveProjectPath('packages/client/src/photo-urls.ts')),
    ...urls.map((url, index) => formatImport(`drawingPhoto${index}`, join(deckFolder, url))),
    `const resolvePhotos = svg => replacePhotoUrls(svg, url => ({ ${entries.join(', ')} })[url])`,
  ]
}

/** Imports a slide's diagrams into its own chunk. */
export const importDrawings: SlideScriptGenerator = ({ s, options }) => {
  const language = (options.data.config.htmlAttrs as Record<string, string> | undefined)?.lang
  const found = findDrawingFiles(s.toString(), options.userRoot, language)
  if (found.length === 0) return []

  const photos = [...new Set(found.flatMap(({ file }) => listPhotoUrls(readFileSync(file, 'utf8'))))]
  const formatSvg = (index: number) => (photos.length > 0 ? `resolvePhotos(drawing${index})` : `drawing${index}`)
  return [
    formatImport('{ addDrawing }', resolveProjectPath('packages/client/src/drawing-registry.ts')),
    ...found.map(({ file }, index) => formatImport(`drawing${index}`, file, '?raw')),
    ...importPhotos(photos, options.userRoot),
    ...found.map(({ name }, index) => `addDrawing(${JSON.stringify(name)}, ${formatSvg(index)})`),
  ]
}

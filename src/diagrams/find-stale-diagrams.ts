import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { hashModuleGraph } from '../module-graph.ts'
import { DIAGRAM_FOLDERS } from '../named-diagrams.ts'

const folders = DIAGRAM_FOLDERS.map(name => fileURLToPath(new URL(`../../${name}/`, import.meta.url)))

/** A change in one of these modules, or in anything they import, makes every rendered SVG stale. */
const RENDERER_ENTRIES = [
  'src/diagrams/draw-flowchart.ts',
  'src/diagrams/layout.ts',
  'src/diagrams/prepare-page.ts',
  'src/diagrams/sequence/draw.ts',
  'src/diagrams/sequence/parse.ts',
  'src/diagrams/portrait/render.ts',
].map(path => fileURLToPath(new URL(`../../${path}`, import.meta.url)))

/** A diagram's source in one language. */
export interface DiagramSource {
  /** File name without extension: name and language, `ovh-kaas.en`. */
  name: string
  text: string
  /** Path of the rendered SVG. */
  drawing: string
  /** Whether this is the variant for portrait phones. */
  isPortrait?: boolean
}

/** Directives that the portrait variant ignores: slide rows, steps and captions. */
const RE_SLIDE_DIRECTIVES = /^\s*%% (?:rows|step|captions|words|question|answer)\b.*\n/gm

const mermaidVersion = (createRequire(import.meta.url)('mermaid/package.json') as { version: string }).version

function readText(path: string): string {
  // A Windows checkout may have CRLF, which doesn't affect the result.
  return readFileSync(path, 'utf8').replaceAll('\r\n', '\n')
}

function hashText(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8)
}

/** Lists the talk's diagrams by name, each in a slide and a portrait variant. */
export function listDiagramSources(): DiagramSource[] {
  const createSource = (folder: string, name: string, text: string): DiagramSource => ({
    name,
    text,
    drawing: `${folder}drawn/${name}.svg`,
  })
  return folders.flatMap(folder =>
    listFiles(folder, '.mmd').flatMap(file => {
      const text = readText(`${folder}${file}`)
      const name = file.replace(/\.mmd$/, '')
      return [
        createSource(folder, name, text),
        {
          ...createSource(folder, name.replace(/(?=\.\w+$)/, '.upright'), text.replace(RE_SLIDE_DIRECTIVES, '')),
          isPortrait: true,
        },
      ]
    }),
  )
}

function listFiles(folder: string, extension: string): string[] {
  return existsSync(folder)
    ? readdirSync(folder)
        .filter(file => file.endsWith(extension))
        .sort()
    : []
}

let rendererHash: string | undefined

/** The `data-source` of an SVG: a hash of its source, followed by one of the renderer. */
export function getDrawingHash({ text }: DiagramSource): string {
  return hashText(text) + (rendererHash ??= hashText(mermaidVersion + hashModuleGraph(RENDERER_ENTRIES)))
}

function startsWithHash({ drawing }: DiagramSource, hash: string): boolean {
  return existsSync(drawing) && readText(drawing).includes(`data-source="${hash}`)
}

/** Whether the SVG is missing, or its source has changed. False for an SVG that Podium didn't draw. */
export function isEdited(source: DiagramSource): boolean {
  return !existsSync(source.drawing) || (startsWithHash(source, '') && !startsWithHash(source, hashText(source.text)))
}

/** Whether the SVG is missing, or its source or the renderer has changed. */
export function isStale(source: DiagramSource): boolean {
  return !startsWithHash(source, getDrawingHash(source))
}

/** Lists generated SVGs whose source is gone. Never lists a file that Podium didn't generate. */
export function listOrphanedDrawings(): string[] {
  const drawings = new Set(listDiagramSources().map(({ drawing }) => drawing))
  return folders
    .flatMap(folder => listFiles(`${folder}drawn`, '.svg').map(file => `${folder}drawn/${file}`))
    .filter(file => !drawings.has(file) && /^<svg [^>]*data-source="[\da-f]{16}"/.test(readText(file)))
}

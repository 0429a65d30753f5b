import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { DIAGRAM_FOLDER, listDiagramFiles } from '../named-diagrams.ts'

/** A diagram's source in one language. */
export interface DiagramSource {
  /** File name without extension: `NAME.LANGUAGE`. */
  name: string
  text: string
  /** Path of the rendered SVG. */
  drawing: string
  /** Whether this is the variant for portrait phones. */
  isPortrait?: boolean
}

/** Directives that the portrait variant ignores: slide rows, steps and captions. */
const RE_SLIDE_DIRECTIVES = /^\s*%% (?:rows|step|captions|words|question|answer)\b.*\n/gm

function readText(path: string): string {
  // A Windows checkout may have CRLF, which doesn't affect the result.
  return readFileSync(path, 'utf8').replaceAll('\r\n', '\n')
}

function createSource(name: string, text: string): DiagramSource {
  return { name, text, drawing: join(DIAGRAM_FOLDER, 'drawn', `${name}.svg`) }
}

/** Lists the talk's diagrams by name, each in a slide and a portrait variant. */
export function listDiagramSources(): DiagramSource[] {
  const files = listDiagramFiles().filter(file => file.endsWith('.mmd'))

  return files.flatMap(file => {
    const text = readText(join(DIAGRAM_FOLDER, file))
    const name = file.replace(/\.mmd$/, '')
    const portrait = createSource(name.replace(/(?=\.\w+$)/, '.upright'), text.replace(RE_SLIDE_DIRECTIVES, ''))
    return [createSource(name, text), { ...portrait, isPortrait: true }]
  })
}

/** The `data-source` of an SVG. */
export function hashDiagramSource({ text }: DiagramSource): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8)
}

function startsWithHash({ drawing }: DiagramSource, hash: string): boolean {
  return existsSync(drawing) && readText(drawing).includes(`data-source="${hash}`)
}

/** Whether the SVG is missing, or its source has changed. False for an SVG that Podium didn't draw. */
export function isEdited(source: DiagramSource): boolean {
  return !existsSync(source.drawing) || (startsWithHash(source, '') && isStale(source))
}

/** Whether the SVG is missing, or wasn't drawn from this source. */
export function isStale(source: DiagramSource): boolean {
  return !startsWithHash(source, hashDiagramSource(source))
}

/** Lists generated SVGs whose source is gone. Never lists a file that Podium didn't generate. */
export function listOrphanedDrawings(): string[] {
  const drawings = new Set(listDiagramSources().map(({ drawing }) => drawing))
  return listDiagramFiles('drawn')
    .filter(file => file.endsWith('.svg'))
    .map(file => join(DIAGRAM_FOLDER, 'drawn', file))
    .filter(file => !drawings.has(file) && /^<svg [^>]*data-source="[\da-f]{8}"/.test(readText(file)))
}

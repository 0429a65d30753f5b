import { decodeUrl } from '../model/decode-url.ts'

const RE_FILE_NAME = /(?<![\p{L}\p{M}\p{N}_./-])[\p{L}\p{M}\p{N}_./-]+\.drawing\.svg/iu
const RE_CURRENT_FOLDER = /^\.\//
const RE_FILE_NAMES = new RegExp(RE_FILE_NAME, 'giu')

/** Returns the key of a drawing's block, for a URL or a line that has its file name. */
export function findDrawingName(text: string): string | undefined {
  return RE_FILE_NAME.exec(decodeUrl(text).normalize())?.[0].replace(RE_CURRENT_FOLDER, '')
}

export function getBaseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** Either an image or its block may omit the folder. */
function isSameDrawing(a: string, b: string): boolean {
  const first = a.replace(RE_CURRENT_FOLDER, '')
  const second = b.replace(RE_CURRENT_FOLDER, '')
  return first === second || getBaseName(first) === second || first === getBaseName(second)
}

/** Returns the name that a drawing's block has, or would have. */
export function findBlockName(drawings: ReadonlyMap<string, unknown>, url: string): string {
  const path = findDrawingName(url) ?? ''
  return drawings.has(path) ? path : ([...drawings.keys()].find(name => isSameDrawing(name, path)) ?? path)
}

function listDrawingNames(text: string): string[] {
  const decoded = text.replace(/(?:%[\da-f]{2})+/gi, decodeUrl).normalize()
  return decoded.match(RE_FILE_NAMES) ?? []
}

export function mentionsDrawing(text: string, name: string): boolean {
  return listDrawingNames(text).some(other => isSameDrawing(other, name))
}

export function renameDrawing(text: string, name: string, newName: string): string {
  return text.replace(RE_FILE_NAMES, other => (isSameDrawing(other, name) ? newName : other))
}

/** Selects the drawings that a text names, and those that they take parts from. */
export function selectDrawings(drawings: ReadonlyMap<string, string>, text: string): Map<string, string> {
  const selected = new Set<string>()
  const texts = [text]

  // The loop also visits the sources that it adds.
  for (const current of texts) {
    const names = listDrawingNames(current)
    for (const [name, source] of drawings) {
      if (selected.has(name) || !names.some(other => isSameDrawing(other, name))) continue
      selected.add(name)
      texts.push(source)
    }
  }
  return new Map([...drawings].filter(([name]) => selected.has(name)))
}

export function findFreeName(name: string, isTaken: (name: string) => boolean): string {
  for (let number = 2; ; number++) {
    const candidate = name.replace(/(?=\.drawing\.svg$)/i, `-${number}`)
    if (!isTaken(candidate)) return candidate
  }
}

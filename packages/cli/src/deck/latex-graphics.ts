import type { SiteFiles } from './resolve-site-generator-paths.ts'
import { existsSync, readFileSync } from 'node:fs'
import { extname, posix } from 'node:path'
import { decodeFile } from '#base/text'
import { expandLatexIncludes } from './latex-includes.ts'

/** In pdfLaTeX's order. */
const EXTENSIONS = ['.pdf', '.png', '.jpg', '.jpeg', '.PDF', '.PNG', '.JPG', '.JPEG']
const RE_COMMENT = /(?<!\\)%.*/g
const RE_GRAPHICS_PATH = /\\graphicspath\s*\{((?:\s*\{[^{}]*\})*)/g
const RE_GROUP = /\{([^{}]*)\}/g

function readGraphicsFolders(article: string, site: SiteFiles): string[] {
  const text = decodeFile(readFileSync(article), article)
  const source = expandLatexIncludes(text, article, site).source.replace(RE_COMMENT, '')
  const groups = [...source.matchAll(RE_GRAPHICS_PATH)].at(-1)?.[1] ?? ''
  return Array.from(groups.matchAll(RE_GROUP), ([, folder = '']) => folder)
}

/** Returns a function that lists the files that `\includegraphics` would try for a name. Other formats have none. */
export function createGraphicsSearch(article: string, site: SiteFiles): (name: string) => string[] {
  if (extname(article).toLowerCase() !== '.tex' || !existsSync(article)) return () => []

  const folders = ['', ...readGraphicsFolders(article, site)]
  return name => {
    const files = EXTENSIONS.includes(extname(name)) ? [name] : EXTENSIONS.map(extension => name + extension)
    return files.flatMap(file => folders.map(folder => posix.join(folder, file)))
  }
}

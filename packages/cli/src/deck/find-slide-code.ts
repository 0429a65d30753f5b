/** Collects the code that can read a custom slide's front matter. */
import type { SourceSlideInfo } from '@slidev/types'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { listRootFiles } from './slidev-root.ts'

/** Besides those of a root, Slidev loads these from the deck's own folder. */
const DECK_FILES = ['global.vue', 'global-bottom.vue', 'slide-top.vue', 'slide-bottom.vue']
const IMPORT_SUFFIXES = ['', '.ts', '.js', '/index.ts', '/index.js']

const RE_SLIDE_CODE =
  /<script\b[\s\S]*?<\/script>|\{\{[\s\S]*?\}\}|\s(?:[:@#]|v-)[^\s=]*=(?:"[^"]*"|'[^']*')|v-bind\(.*?\)/g
const RE_COMMENT = /<!--[\s\S]*?-->|(?<=^|\s)\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*/g
const RE_RELATIVE_IMPORT = /\b(?:from|import)\s*\(?["'](\.[^"'\n]+)/g
const RE_SCRIPT_FILE = /\.(?:vue|m?[jt]sx?)$/

function listImports(code: string, file: string): string[] {
  return [...code.matchAll(RE_RELATIVE_IMPORT)]
    .flatMap(([, specifier]) => IMPORT_SUFFIXES.map(suffix => resolve(dirname(file), specifier + suffix)))
    .filter(path => RE_SCRIPT_FILE.test(path) && existsSync(path) && statSync(path).isFile())
}

/**
 * Returns the slides' scripts and expressions, the deck's own layouts and components, and all that those import.
 * @param slides the visible slides of one file
 * @param path that file
 * @param roots the Slidev roots
 * @param deckFolder where Slidev looks for layouts and layers too
 */
export function findSlideCode(
  slides: SourceSlideInfo[],
  path: string,
  roots: Iterable<string>,
  deckFolder: string,
): string {
  const own = slides.flatMap(({ content }) => content.match(RE_SLIDE_CODE) ?? []).join('\n')
  const files = new Set([
    ...listImports(own, path),
    ...[...roots].flatMap(root => listRootFiles(root).map(name => join(root, name))),
    ...[...listRootFiles(deckFolder), ...DECK_FILES].map(name => join(deckFolder, name)).filter(existsSync),
  ])

  const texts = [own]
  // The loop also visits the files that it adds.
  for (const file of files) {
    const text = readFileSync(file, 'utf8')
    texts.push(text)
    // The keys that Podium's own packages read are listed.
    for (const imported of listImports(text, file)) {
      if (!imported.startsWith(resolveProjectPath('packages'))) files.add(imported)
    }
  }
  return texts.map(text => text.replace(RE_COMMENT, '')).join('\n')
}

/** How Slidev finds and names the components that a slide can use without an import. */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { camelize, capitalize } from 'vue'

const RE_COMPONENT_FILE = /\.(?:vue|md|[jt]sx?)$/

export function toPascalCase(name: string): string {
  return capitalize(camelize(name))
}

export function getComponentName(file: string): string {
  const stem = basename(file, extname(file))
  return toPascalCase(stem === 'index' ? basename(dirname(file)) : stem)
}

export function listComponentFiles(folder: string): string[] {
  const isFolder = existsSync(folder) && statSync(folder).isDirectory()
  const files = isFolder ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : []
  return files.filter(file => RE_COMPONENT_FILE.test(file)).map(file => join(folder, file))
}

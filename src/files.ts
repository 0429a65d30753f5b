import { existsSync } from 'node:fs'
import path from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'

/** The folder that Podium itself stands in, wherever it was called from. */
export const projectRoot: string = path.resolve(fileURLToPath(new URL('..', import.meta.url)))

/** The whole path of one of Podium's own files. */
export const fileOf = (name: string): string => path.join(projectRoot, name)

/**
 * The whole path of a file of the talk: `diagrams/drawn/hub.en.svg`.
 * Earlier releases had `talk/`'s folders beside `package.json`; what somebody keeps there is still found.
 */
export function talkPath(name: string): string {
  const [own, before] = [fileOf(`talk/${name}`), fileOf(name)]
  return !existsSync(own) && existsSync(before) ? before : own
}

/** Where Podium keeps what it need not make twice; bin/podium.js says where if it is installed as a package. */
export const cache: string = process.env.PODIUM_CACHE ?? fileOf('node_modules/.cache/podium')

/** The address under which Vite's pages import a file of this machine: `/@fs/srv/a.ts`, `/@fs/C:/talks/a.ts`. */
export function addressOf(file: string): string {
  return `/@fs/${(/^[a-z]:\\/i.test(file) ? file.replaceAll('\\', '/') : file).replace(/^\//, '')}`
}

/** Whether a path is a folder or lies in it. */
export function isWithin(folder: string, file: string, { relative, isAbsolute }: typeof path = path): boolean {
  const way = relative(folder, file)
  // From one drive to another there is none.
  return !/^\.\.(?:[\\/]|$)/.test(way) && !isAbsolute(way)
}

/**
 * How a deck names the folder of an addon:
 * from the folder above its own, and with a slash, since Slidev takes a plain name for a package.
 */
export function addonPath(
  deckFolder: string,
  addon: string,
  { relative, dirname, isAbsolute, sep }: typeof path = path,
): string {
  const way = relative(dirname(deckFolder), addon)
  return `${isAbsolute(way) || way.startsWith('..') ? '' : './'}${way}`.replaceAll(sep, '/')
}

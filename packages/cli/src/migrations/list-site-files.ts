/** Sites built by 9b7368f and earlier have no manifest, but their service workers list almost every file. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isPlainFileIn } from '../safe-write/generated-files-manifest.ts'
import { statEntry } from '../safe-write/real-path.ts'

const WORKER_SIGNATURE = "const prefix = 'podium ' + registration.scope"

/** Generated files that the service worker of each kind of page left out. */
const UNLISTED_FILES = {
  start: /^(?:share\.png|desk\.html)$/,
  deck: /^(?:cover\.png|slides\.pdf|handout(?:-letter)?\.pdf|stills\/\d+\.json)$/,
  read: /^(?:share\.png|scenes\/[^/]+\.(?:wide|portrait)\.svg)$/,
  play: /^share(?:\.(?:en|fr))?\.png$/,
  desk: undefined,
}

function readText(folder: string, name: string): string {
  return isPlainFileIn(folder, name) ? readFileSync(join(folder, name), 'utf8') : ''
}

function listEntries(folder: string): string[] {
  return statEntry(folder)?.isDirectory() ? readdirSync(folder) : []
}

/** Returns undefined unless the folder has one of Podium's service workers. */
function readWorkerFiles(folder: string): string[] | undefined {
  const worker = readText(folder, 'sw.js')
  if (!worker.includes(WORKER_SIGNATURE)) return undefined
  try {
    return [...worker.matchAll(/^const (?:files|asked) = (\[.*\])/gm)]
      .flatMap(([, list = '']) => JSON.parse(list) as unknown[])
      .filter(name => typeof name === 'string')
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return undefined
  }
}

function listPageFiles(folder: string, kind: keyof typeof UNLISTED_FILES): string[] {
  const listed = readWorkerFiles(folder)
  if (!listed) return []
  const unlisted = ['', 'scenes/', 'stills/']
    .flatMap(prefix => listEntries(join(folder, prefix)).map(name => prefix + name))
    .filter(name => UNLISTED_FILES[kind]?.test(name))
  const subpages = listSubpages(folder, kind).flatMap(([name, kind]) =>
    listPageFiles(join(folder, name), kind).map(file => `${name}/${file}`),
  )
  return ['index.html', 'sw.js', ...listed, ...unlisted, ...subpages]
}

/** Another Podium site in a subfolder is not part of this one, so only linked language folders count. */
function listSubpages(folder: string, kind: keyof typeof UNLISTED_FILES): [string, keyof typeof UNLISTED_FILES][] {
  if (kind === 'deck')
    return [
      ['read', 'read'],
      ['play', 'play'],
    ]
  if (kind !== 'start') return []
  const page = readText(folder, 'index.html')
  const languages = listEntries(folder).filter(
    name => /^[a-z]{2,3}(?:-\w+)*$/.test(name) && page.includes(`href="${name}/`),
  )
  return [['play', 'play'], ['desk', 'desk'], ...languages.map((name): [string, 'deck'] => [name, 'deck'])]
}

/** Lists the files that an earlier release generated in a folder; none if the folder isn't such a site. */
export function listSiteFiles(folder: string): string[] {
  return listPageFiles(folder, readWorkerFiles(folder)?.includes('start.css') ? 'start' : 'deck')
}

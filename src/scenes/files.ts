import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { fileOf, projectRoot, talkPath } from '../files.ts'

/** Where the folders are that scenes imported from in earlier releases. */
const movedTo: Record<string, string[]> = {
  model: ['cluster'],
  scenes: ['src/scenes', 'talk/scenes'],
  locales: ['src/locales'],
}

const isName = (name: string) => /^[a-z]+(?:-[a-z]+)*$/.test(name)

/**
 * The names of all scenes: of the talk's own, and of those that somebody keeps in `scenes/`, as earlier releases said.
 */
export function sceneNames(): string[] {
  const folders = [fileOf('talk/scenes'), fileOf('scenes')].filter(existsSync)
  const files = folders.flatMap(folder => readdirSync(folder).map(file => join(folder, file)))
  const scenes = files.filter(
    file => file.endsWith('.ts') && /^export default defineScene/m.test(readFileSync(file, 'utf8')),
  )
  return [...new Set(scenes.map(file => basename(file, '.ts')))].sort()
}

/** What was recorded is told by those who read it. */
const recorded: Record<string, string> = { 'cluster-story': 'src/live/story/cluster-story.ts' }

/** The script of a scene, ready to be imported; undefined: there is none of this name. */
export function sceneFile(name: string): string | undefined {
  const file = Object.hasOwn(recorded, name) ? fileOf(recorded[name]!) : talkPath(`scenes/${name}.ts`)
  return isName(name) && existsSync(file) ? withTodaysImports(file) : undefined
}

/** Where the file lies today that a script imports by an address of an earlier release. */
function placeToday(from: string, address: string): string {
  const wanted = resolve(dirname(from), address)
  if (existsSync(wanted))
    return wanted
  const [folder = '', ...rest] = relative(projectRoot, wanted).replaceAll('\\', '/').replace(/^talk\//, '').split('/')
  return (movedTo[folder] ?? []).map(today => fileOf([today, ...rest].join('/'))).find(existsSync) ?? wanted
}

/** Git ignores this folder. Node runs no TypeScript below `node_modules`, where other copies are kept. */
const copyOf = (file: string) => fileOf(`.podium/${relative(projectRoot, file).replaceAll(/[\\/]/g, '-')}`)

const imports = /(?<=\b(?:from|import)\s*['"])\.{1,2}\/[^'"]+/g

/**
 * A script written for an earlier release imports from folders that have moved since: a copy that finds them is made.
 * One that finds all it imports is taken as it is.
 */
function withTodaysImports(file: string, trail: string[] = []): string {
  const text = readFileSync(file, 'utf8')
  const copy = copyOf(file)
  if (trail.includes(file))
    return copy
  if ((text.match(imports) ?? []).every(address => existsSync(resolve(dirname(file), address))))
    return file
  const mended = text.replace(imports, (address) => {
    const place = placeToday(file, address)
    const today = existsSync(place) ? withTodaysImports(place, [...trail, file]) : place
    return relative(dirname(copy), today).replaceAll('\\', '/')
  })
  mkdirSync(dirname(copy), { recursive: true })
  if (!existsSync(copy) || readFileSync(copy, 'utf8') !== mended)
    writeFileSync(copy, mended)
  return copy
}

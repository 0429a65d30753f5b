import type { DiagramIcons, PackIcon } from '#diagrams/icons'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { getIconData } from '@iconify/utils/lib/icon-set/get-icon'
import { iconToSVG } from '@iconify/utils/lib/svg/build'
import { resolveProjectPath, workingDirectory } from '#base/paths'
import { splitDiagramContext } from '#compiler/utils'
import { getPackageName, listPackIcons } from '#diagrams/icons'
import { hasDirectives } from '#diagrams/inspect'
import { getDiagramType } from '#unfold/mermaid'

type IconSet = Parameters<typeof getIconData>[0]

/** By path and version. A pack can have megabytes, and `podium present` asks again at each save. */
const iconSets = new Map<string, IconSet>()

/** Looks from the article, the working directory and Podium. `require.resolve` would remember its first answer. */
function findManifest(icon: string, articlePath: string): string | undefined {
  const name = getPackageName(icon)
  const files = [resolve(articlePath), join(workingDirectory, 'package.json'), resolveProjectPath('package.json')]
  const folders = files.flatMap(file => createRequire(file).resolve.paths(name) ?? [])

  return folders.map(folder => join(folder, name, 'package.json')).find(path => existsSync(path))
}

/** Returns undefined if the pack is damaged, which installing it again repairs. */
function readPack(manifest: string, name: string): { version: string; icon?: PackIcon } | undefined {
  const readJson = <T>(path: string): T => JSON.parse(readFileSync(path, 'utf8')) as T
  try {
    const { version } = readJson<{ version: string }>(manifest)
    const key = `${manifest} ${version}`
    const iconSet = iconSets.getOrInsertComputed(key, () => readJson(join(dirname(manifest), 'icons.json')))

    const data = getIconData(iconSet, name.split(':')[1]!)
    const svg = data && iconToSVG(data)
    return { version, icon: svg ? { viewBox: svg.attributes.viewBox, body: svg.body } : undefined }
  } catch {
    return undefined
  }
}

/** Lists the `package.json` of each installed pack that a diagram names. */
export function listIconManifests(source: string, articlePath: string): string[] {
  return listPackIcons(source).flatMap(({ name }) => findManifest(name, articlePath) ?? [])
}

/** Reads a diagram's icons from the installed packs. `text` is its source, with the compiler's context. */
export function loadIcons(text: string, articlePath: string): DiagramIcons {
  const { source } = splitDiagramContext(text)
  const loaded: DiagramIcons = { versions: {}, icons: {} }
  // Only Mermaid draws icons, and it would ignore Podium's comments.
  if (getDiagramType(source) !== 'architecture' && hasDirectives(source)) return loaded

  for (const { name } of listPackIcons(source)) {
    const manifest = findManifest(name, articlePath)
    const pack = manifest && readPack(manifest, name)
    if (!pack) continue

    loaded.versions[getPackageName(name)] = pack.version
    if (pack.icon) loaded.icons[name] = pack.icon
  }
  return loaded
}

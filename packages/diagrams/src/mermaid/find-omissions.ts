import type { DiagramIcons } from './pack-icons.ts'
import { splitDiagramContext } from '#compiler/utils'
import { getDiagramType } from '#unfold/mermaid'
import { getPackageName, listPackIcons } from './pack-icons.ts'
import { RE_TYPE_WITH_ICONS } from './remove-icons.ts'

/** What a drawing will lack, with a zero-based source line. */
export interface DiagramWarning {
  line: number
  message: string
}

/** Icons that are CSS classes: in a label, and in a mindmap node. */
const RE_FONT_ICON = /\bfa[bklrs]?:fa-[\w-]+|(?<=::icon\()[^)]+/
const RE_IMAGE = /<img\b|@\{[^}]*\bimg:\s*["'](?!data:)/i

const RE_SECTION = /^\s*section\s+(\S.*)/

const RE_LABEL = /"[^"]*"|[[({][^\])}]*[\])}]/g

/** Mermaid stores a whole grid under the ID `root`, and drops a cell that has it too. */
export function findReservedId(source: string): DiagramWarning[] {
  if (getDiagramType(source) !== 'block') return []
  const line = source
    .split('\n')
    .findIndex(
      text => !/^\s*(?:%%|acc)/.test(text) && /(?:^|[\s,:>])root(?![\w.]|-\w)/.test(text.replace(RE_LABEL, '')),
    )
  return line < 0 ? [] : [{ line, message: 'the cell "root" is left out, because Mermaid reserves that ID. Rename it' }]
}

/** Mermaid places a Gantt chart's section titles as if each section were in one piece. */
export function findSplitSection(source: string): DiagramWarning[] {
  if (getDiagramType(source) !== 'gantt') return []

  const earlier: string[] = []
  for (const [line, text] of source.split('\n').entries()) {
    const name = RE_SECTION.exec(text)?.[1]?.trim()
    if (!name || name === earlier.at(-1)) continue

    if (earlier.includes(name)) {
      const message = `the section "${name}" appears twice, so titles are drawn beside the wrong tasks. Merge or rename it`
      return [{ line, message }]
    }
    earlier.push(name)
  }
  return []
}

/** Says why an icon is left out. */
function explainMissingIcon(name: string, installed?: DiagramIcons): string {
  const pack = getPackageName(name)
  if (!installed) return `Only the podium command draws it, from ${pack}`
  if (pack in installed.versions) return `${pack} ${installed.versions[pack]} has no such icon. Check its name`
  return `Install its pack with "npm install ${pack}", or use a word or an emoji instead`
}

/** Warns about the first missing icon of each pack. */
function findMissingIcons(source: string, installed?: DiagramIcons): DiagramWarning[] {
  const missing = listPackIcons(source).filter(({ name }) => !installed?.icons[name])
  const reasons = missing.map(({ name }) => explainMissingIcon(name, installed))

  return [...new Set(reasons)].map(reason => {
    const { name, line } = missing[reasons.indexOf(reason)]!
    return { line, message: `the icon "${name}" is left out. ${reason}` }
  })
}

/**
 * Warns about images and icons, which would have to be loaded from elsewhere.
 * @param text Mermaid source, with the compiler's context
 * @param installed undefined in the web editor
 */
export function findOmissions(text: string, installed?: DiagramIcons): DiagramWarning[] {
  const { source } = splitDiagramContext(text)
  const lines = source.split('\n').map(line => (/^\s*%%/.test(line) ? '' : line))
  const imageLine = lines.findIndex(line => RE_IMAGE.test(line))
  const iconLine = RE_TYPE_WITH_ICONS.test(getDiagramType(source))
    ? lines.findIndex(line => RE_FONT_ICON.test(line))
    : -1
  const icon = RE_FONT_ICON.exec(lines[iconLine] ?? '')?.[0]
  return [
    { line: imageLine, message: 'images in diagram labels are left out. Put the image next to the diagram' },
    { line: iconLine, message: `icons such as "${icon}" are left out of diagrams. Use a word or an emoji instead` },
    ...findMissingIcons(source, installed),
  ].filter(({ line }) => line >= 0)
}

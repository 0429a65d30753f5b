import type { Line, ListMarker } from './types.ts'
import { LIST_MARKER } from '#compiler/prose'

/** Symbol fonts have their bullets in the private use area. */
const RE_BULLET = /^(?:[•●○▪▫◦‣⁃∙■□►▶▸➢➤❖◆◇\uE000-\uF8FF]\s*|[-–—*∗·]\s+)(?=\S)/u
const RE_LABEL = new RegExp(String.raw`^(\d{1,3}[.)]|\[\w{1,8}\]|${LIST_MARKER})\s+(?=\S)`)
const RE_BULLET_FONT = /dings|dingbats|msam/i
const RE_INITIAL = /^[A-Z]\.$/

/** Word draws its second level's bullet as an "o" in Courier. */
function hasSymbolBullet({ runs: [first, second] }: Line): boolean {
  if (!second || !/^\S $/u.test(first!.text) || first!.font.name === second.font.name) return false
  // A check mark or a box says something about its item.
  if (/[✓✔✗✘☐☑☒]/u.test(first!.text)) return false

  return RE_BULLET_FONT.test(first!.font.name) || (first!.text === 'o ' && first!.font.isMonospace)
}

export function findListMarker(line: Line): ListMarker | undefined {
  const [first, second] = line.runs
  const text = line.runs.map(run => run.text).join('')
  const [prefix, label = ''] = hasSymbolBullet(line)
    ? [first!.text]
    : (RE_BULLET.exec(text) ?? RE_LABEL.exec(text) ?? [])
  if (!prefix) return undefined

  const isOwnRun = second !== undefined && first!.text.length <= prefix.length
  if (RE_INITIAL.test(label) && !isOwnRun) return undefined

  const kind = label.replace(/\d+/, '1').replace(/[a-z]+/, 'a')
  return {
    label,
    style: `${kind || prefix.trim()} ${Math.round(line.size)}`,
    textLeft: isOwnRun ? second.left : line.left + prefix.length * line.size * 0.4,
    length: prefix.length,
  }
}

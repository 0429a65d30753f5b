import type { PositionedDirective } from '../../model/directive.ts'
import { omitHereDocument, parseSceneBlock, SCENE_BLOCK } from '../../transform/scene-blocks/parse-scene-block.ts'

/** The picture shows their effect. */
const RE_SETTING = /^(?:(?:nodes|visitors|firstPod): *\S+|[ \t$]*sleep [^#\n]*)/gm
const RE_CLICK_NUMBER = /(?<=# {0,9})\d+\/\d+/g
const RE_WORD = /[\p{L}\p{N}]+/gu

/** Whether a `scene` block has text that its slide doesn't show: `begin`, a here-document or pasted output. */
export function hasUnshownInput({ config, code }: PositionedDirective): boolean {
  if (config.scene !== SCENE_BLOCK || code === undefined) return false

  const { begin, commands } = parseSceneBlock(code)
  if (begin.length > 0) return true

  const texts = commands.flatMap(({ text, captions = [] }) => [
    omitHereDocument(text),
    ...captions.map(caption => caption.text),
  ])
  const shown = new Set(texts.join(' ').match(RE_WORD))
  const written = code.replace(RE_SETTING, '').replace(RE_CLICK_NUMBER, '').match(RE_WORD) ?? []
  return written.some(word => !shown.has(word))
}

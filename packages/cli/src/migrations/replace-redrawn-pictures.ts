/** A stored slides.md shows today's picture for one that was redrawn. The file keeps its tag. */
import migrations from '#extension/migrations'
import { findComponentFile } from '../component-files.ts'
import { readCaptionIds, readComponentTags } from '../slidev/read-component-tags.ts'

const RE_CODE = /^(?<fence>`{3,}(?!`)|~{3,}(?!~))[\s\S]+?^\k<fence>|`[^`\n]+`/m
const RE_EMPTY_TAG = /<(?<name>[a-z][\w-]*)(?=[\s/>])(?:"[^"]*"|'[^']*'|[^"'<>])*?(?:\/>|>\s*<\/\k<name>>)/i
const RE_CODE_OR_TAG = new RegExp(`${RE_CODE.source}|${RE_EMPTY_TAG.source}`, 'gim')
const RE_VIEW = /\sview=(["']).*?\1/
const RE_TAG_END = /\s*(?:\/>|>\s*<\/[\w-]+>)$/

/** Returns today's tag with the same attributes, '' if there is none, or undefined if the picture wasn't redrawn. */
export function findRedrawnTag(tag: string): string | undefined {
  const today = readCaptionIds(tag)
    .map(id => migrations.redrawnPictures?.get(id))
    .find(replacement => replacement !== undefined)
  if (today === undefined) return undefined

  // The user may have their own component of that name.
  const { component } = readComponentTags(tag)[0]!
  if (component !== today.split(' ')[0] && findComponentFile(component)) return undefined

  const attributes = tag
    .replace(/^<[\w-]+/, '')
    .replace(RE_TAG_END, '')
    .replace(RE_VIEW, '')
  return today && `<${today}${attributes} />`
}

export function replaceRedrawnPictures(markdown: string): string {
  return markdown.replace(RE_CODE_OR_TAG, text => (text.startsWith('<') ? (findRedrawnTag(text) ?? text) : text))
}

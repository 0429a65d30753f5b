import { languages } from '#client/messages'
import { listCaptionIds } from '#compiler/inputs'
import { readNamedSources } from '../../named-diagrams.ts'
import { convertFencesToTags } from '../../slidev/fences/named-fences.ts'
import { readComponentTags } from '../../slidev/read-component-tags.ts'

/** Lists the caption IDs of each tag in a slide's body. A named diagram's Mermaid block counts as its tag. */
export function listPictureIds(body: string): string[][] {
  const markup = body.includes('mermaid') ? convertFencesToTags(body, languages.flatMap(readNamedSources)) : body
  return readComponentTags(markup).map(listCaptionIds)
}

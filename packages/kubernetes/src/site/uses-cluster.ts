import { parseSync } from '@slidev/parser'
import { SCENE_TAG_PATTERN } from '../vite/find-scene-tags.ts'

/** Scenes, which include recordings, exercises, and the illustrations that open a cluster or link to the exercises. */
const RE_CLUSTER_COMPONENT = new RegExp(
  `<(?:${SCENE_TAG_PATTERN}|PracticeTask|PowerCut|Street|practice-task|power-cut|street)[\\s/>]`,
)
const RE_CODE_BLOCK = /^[ \t>]*(`{3,}(?!`)|~{3,}(?!~))[\s\S]+?^[ \t>]*\1/gm
const RE_INLINE_CODE = /`[^`\n]*`/g

/** Whether a Slidev deck has a slide that needs the playground. Code samples and notes don't count. */
export function usesCluster(deck: string): boolean {
  return parseSync(deck, 'slides.md').slides.some(({ content }) =>
    RE_CLUSTER_COMPONENT.test(content.replace(RE_CODE_BLOCK, '').replace(RE_INLINE_CODE, '')),
  )
}

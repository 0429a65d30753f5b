import { basename, extname } from 'node:path'
import { parseLanguageTag } from '#compiler/utils'

/** What a lesson's file name says. */
export interface LessonName {
  /** Its folder on the site. The number is left out, so that renumbering breaks no link. */
  name: string
  /** From a suffix such as `.fr`. */
  language?: string
  isNumbered: boolean
}

/** `.ts` and `.sh` are language codes too, but in a lesson's name they are file types. */
const RE_LANGUAGE_SUFFIX = /\.(?!(?:ts|sh)$)([a-z]{2}(?:[-_][a-z]{2,4})?)$/i
const RE_NUMBER = /^(?:\d+[-_.) ]+)+(?=\S)/

/** `03-Caching.fr.outline.md` → `caching`, in French. */
export function parseLessonName(path: string): LessonName {
  const stem = basename(path, extname(path)).replace(/\.outline$/i, '')
  const language = parseLanguageTag(RE_LANGUAGE_SUFFIX.exec(stem)?.[1] ?? '')
  const words = (language ? stem.replace(RE_LANGUAGE_SUFFIX, '') : stem)
    .replace(RE_NUMBER, '')
    .normalize('NFKD')
    .replace(/(?<=\p{Script=Latin})\p{M}+/gu, '')
    .normalize('NFC')
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu)
  return { name: words?.join('-') ?? '', language, isNumbered: /^\d/.test(stem) }
}

import type { Language, Messages } from './translate.ts'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'

/** The messages of a language, the toolkit's and the talk's, read from their files. A page gets them through Vite. */
export function readMessages(language: Language): Messages {
  return { ...read(`./${language}.yaml`), ...read(`../../talk/locales/${language}.yaml`) }
}

/** What the presenter does at each step, by scene and by the name of the step's caption. */
export function readPresenter(language: Language): Record<string, Record<string, string>> {
  return read('../../talk/locales/presenter.yaml')[language]
}

/** What each file said when it was last read: each scene asks for it anew. */
const known = new Map<string, { text: string, words: ReturnType<typeof parse> }>()

function read(path: string) {
  const text = readFileSync(new URL(path, import.meta.url), 'utf8')
  if (known.get(path)?.text !== text)
    known.set(path, { text, words: parse(text) })
  return known.get(path)!.words
}

import type { Language } from '../../locales/translate.ts'

/** Said at once when somebody takes a scene over: apart from the other words, which come with the cluster. */
export const starting: Readonly<Record<Language, string>> = {
  en: 'The cluster is starting…',
  fr: 'Le cluster démarre…',
}

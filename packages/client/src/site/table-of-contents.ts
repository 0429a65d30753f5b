/** What a site's pages know about its lessons. Everything here is JSON, and public. */

export interface Section {
  /** The heading's ID in the reading view. */
  id: string
  title: string
  /** The route of its first slide. */
  slide?: string
}

export interface ExerciseEntry {
  id: string
  title: string
  /** The ID of the first section that offers it. */
  section: string
}

export interface Chapter {
  title: string
  summary: string
  minutes: number
  /** It follows the closing slide, and has no number. */
  isExtra?: true
  /** Its first page in slides.pdf. */
  pdfPage: number
  /** In reading order, including those of a neighbouring chapter that is too short to list. Several may share a slide. */
  sections: Section[]
  exercises: ExerciseEntry[]
}

export interface SearchStep {
  /** Its ID in the reading view. */
  id: string
  /** The route of the slide that shows it. */
  slide?: string
  click?: number
  caption?: string
  /** The labels that no earlier step has. */
  labels?: string[]
  /** It answers its picture's question, so it is never quoted. */
  isAnswer?: boolean
}

/** A search for one of the aliases also finds the names. */
export interface AliasGroup {
  names: string[]
  aliases: string[]
}

/** A browser may have cached the index and site.js from different releases, so new fields must be optional. */
export interface SearchPassage {
  /** The ID of its section. */
  id: string
  heading: string
  text: string
  /** Text that gives away the answer to its question, so it is never quoted. */
  explanation?: string
  /** The slide's route, if the heading is a title that only a slide has. */
  slide?: string
  /** Of all its pictures. */
  steps?: SearchStep[]
  /** Of the glossary terms that it defines. */
  aliasGroups?: AliasGroup[]
}

/** Describes one deck. It doesn't depend on the other lessons, so it is cached with the lesson's files. */
export interface LessonContents {
  /** The lesson's name without its language, so that translations share their progress. Empty outside a course. */
  lesson: string
  /** Relative to the site's root: `caching/`, `en/`, or empty. */
  folder: string
  language: string
  title: string
  description: string
  minutes: number
  chapters: Chapter[]
  passages: SearchPassage[]
  /** The SVG above the reading view's title. */
  cover?: string
  /** The glossary's ID in the reading view. */
  glossary?: string
}

/** A lesson, or a chapter if the site has only one lesson. */
export interface Unit extends Chapter, Pick<LessonContents, 'lesson' | 'folder'> {
  /** Counted from 1. An extra chapter has none. */
  number?: number
  /** The other names that its lesson may have had, and its progress with it. */
  aliases?: string[]
}

/** A site in one language. */
export interface TableOfContents {
  language: string
  title: string
  /** The units are lessons. */
  isCourse: boolean
  /** False for an essay, which is a single lesson without exercises. */
  hasProgress: boolean
  /** The playground's page in this language, if the site has one: `play/en.html`. */
  playground?: string
  /** In a deck without an article they have no sections, and in one without a PDF their `pdfPage` is 0. */
  units: Unit[]
}

/** What the build writes into site.js. */
export interface SiteData {
  /** Changes with the site's lessons and their text. */
  version?: string
  /** The home page, relative to the site's root. */
  home: string
  hasLogo: boolean
  /** The author's colour in light and in dark mode. */
  accent?: [string, string]
  /** Starts with the main language. */
  translations: TableOfContents[]
}

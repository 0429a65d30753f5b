import type { PhrasingContent, RootContent } from 'mdast'
import type { SlideConfig } from './deck-config.ts'
import type { PositionedDirective } from './directive.ts'
import type { LessonDiv } from './mdast.ts'

/** What directives set for one or more slides. */
export interface SectionOptions {
  /** The same options as in deck.config.ts. They take precedence. */
  config: SlideConfig
  /** Questions and notes, each for the slide that covers its line. */
  annotations: PositionedDirective[]
  /** The line of the `slide: together` directive. */
  together?: number
  /** It has `slide: together`, or follows a section that does. */
  sharesSlide?: boolean
}

/** A heading with the blocks that follow it, up to the next heading. */
export interface Section extends SectionOptions {
  /** The heading's text, or the article's title if the heading is empty or missing. */
  title: PhrasingContent[]
  /** 0 for content before the first heading. */
  level: number
  /** Explicit `{#id}`, else the heading's slug: unique in the article. */
  id: string
  /** Other anchors that link to it. */
  anchors: string[]
  blocks: RootContent[]
  /** Ancestor headings, outermost first. */
  above: string[]
  /** Whether it has subsections. */
  hasChildren: boolean
  /** It contained only non-rendered content, such as link definitions or a style sheet. */
  isEmptied?: boolean
  /** It had only a marker such as `[TOC]`, and has no subsections. */
  isTocOnly?: boolean
  /** Its heading was generated for a quiz or an exercise. */
  isActivity?: boolean
  /** The ids of its subsections, if all are quizzes or exercises. */
  activityIds?: string[]
  /** The lesson's divs around its heading. */
  divs?: LessonDiv[]
  /** Whether its chapter starts with a divider. If undefined, that depends only on its own content. */
  hasDivider?: boolean
  firstLine: number
  lastLine: number
  /** It follows a `slide: break`. */
  isContinued?: boolean
  /** A directive set its title. */
  isNamed?: boolean
}

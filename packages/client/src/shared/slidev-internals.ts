/**
 * Undocumented Slidev details that other folders need. packages/cli/test/slidev/slidev-internals.test.ts checks each against the installed
 * version.
 */

/** Exported on its own, so that the addon doesn't bundle the other selectors. */
export const SLIDE_SELECTOR = '.slidev-page'

export const SLIDEV_SELECTORS = {
  /** The current slide, at canvas size. */
  canvas: '#slide-content',
  /** The container that the canvas is scaled into. */
  around: '#slide-container',
  /** Each mounted slide. */
  page: '#slide-content .slidev-page',
  /** Content that a later click reveals. */
  awaitsClick: '.slidev-vclick-hidden',
  /** A page of the print view. Its ID starts with the slide number. */
  printed: '.print-slide-container',
  /** The slide inside a page. */
  slide: SLIDE_SELECTOR,
  /** The Twoslash popup container, which follows the last page. */
  popups: '#twoslash-container',
  /** A code block's copy button. */
  copyButton: '.slidev-code-copy',
  /** The placeholder of a slide that is loading. */
  loading: '.slidev-slide-loading',
  /** The error that replaces a Mermaid diagram in a hand-written slide. */
  mermaidError: 'pre[border="1 red rounded"]',
} as const

/** Selects a slide by number, wherever it is mounted. */
export const getSlideSelector = (number: number): string => `[data-slidev-no="${number}"]`

/** Matches Slidev's virtual modules for compiled slides, but not for hand-written ones. */
export const RE_COMPILED_SLIDE_MODULE = /(?<!\.slide\.md)__slidev_\d+\.(?:md|frontmatter)/

/** Matches modules that use UnoCSS: Slidev's own and hand-written slides. */
export const RE_UNOCSS_MODULE = /\/node_modules\/@slidev\/|\.slide\.md__slidev_/

/** Matches dependencies that UnoCSS can skip: all except Slidev's, which may be in a nested node_modules. */
export const RE_NON_SLIDEV_PACKAGE = /\/node_modules\/(?!@slidev\/|.*\/node_modules\/)/

/** Exports wait while a slide has an element of this class. */
export const LOADING_CLASS = 'slidev-slide-loading'

import type { CompiledDeck } from '../deck/types.ts'
import type { LoadedTemplate } from './load-template.ts'
import { basename } from 'node:path'
import { preloadPage } from '../browser/shared-browser.ts'
import { formatCount } from '../log/log.ts'
import { assertCanWritePdf, backUpEditedPdf } from './pdf/creator-metadata.ts'
import { getPrintPageOptions } from './pdf/print-page-options.ts'

export interface ExportOptions {
  withClicks: boolean
  noSteps?: boolean
  dark: boolean
  letter: boolean
  /** Adds the speaker notes to a format that has a place for them. */
  notes: boolean
  range?: string
  /** For PowerPoint. */
  template?: LoadedTemplate
  /** Called when the output lacks content. Defaults to printing the warning. */
  onWarning?: (warning: string) => void
  onProgress?: (done: number, total: number) => void
  onStatus?: (status: string) => void
  /** Called when the export no longer needs the browser. */
  onPrinted?: () => Promise<void>
}

/** An output format of `podium export`. */
export interface Exporter {
  /** Help text of the flag that selects the format. */
  description: string
  /** Whether the output has speaker notes by default. tests/e2e/privacy.test.ts checks every format against this. */
  includesNotes: boolean
  /** Replaces the article's extension in the default output path. */
  articleSuffix: string
  /** Default output folder for the built-in talk. */
  talkFolder: string
  getTalkFileName: (deck: CompiledDeck, options: ExportOptions) => string
  /** Throws a UserError if writing to the path would destroy a user's file. */
  assertCanWrite: (path: string, options?: ExportOptions) => Promise<void>
  /** Keeps a copy of an earlier export that the user has edited. Called just before `write`. */
  backUpEdits?: (path: string) => Promise<void>
  /** Starts work that doesn't depend on the deck, to run while the deck compiles. */
  preload?: (options: ExportOptions) => Promise<void>
  /** Returns the summary that is printed after the path. */
  write: (deck: CompiledDeck, path: string, options: ExportOptions) => Promise<string>
}

const preloadPrintPage = ({ dark }: ExportOptions) => preloadPage(getPrintPageOptions({ dark }))

const PDF_DEFAULTS = { talkFolder: 'dist/pdf', assertCanWrite: assertCanWritePdf, backUpEdits: backUpEditedPdf }

/** `slides.md` becomes `slides.en`, and `slides.fr.md` with --dark becomes `slides.dark.fr`. */
function getSlidesName({ name, language }: CompiledDeck, { withClicks, noSteps, dark, range }: ExportOptions): string {
  const stem = basename(name, '.md')
    .split('.')
    .filter(part => part !== language)
  const variants = [withClicks && 'with-clicks', noSteps && 'no-steps', dark && 'dark', range].filter(Boolean)
  return [...stem, ...variants, language].join('.')
}

/**
 * To add a format, add an entry, and list it in {@link SLIDE_FORMATS} or {@link FORMAT_FLAGS}. Each entry imports its
 * code on demand, so that an export loads only what it needs.
 */
export const EXPORTERS = {
  slides: {
    ...PDF_DEFAULTS,
    description: 'Export the slides',
    includesNotes: false,
    articleSuffix: '.pdf',
    getTalkFileName: (deck, options) => `${getSlidesName(deck, options)}.pdf`,
    preload: preloadPrintPage,
    async write({ entry, title }, out, options) {
      const { exportPdf } = await import('./pdf/export-pdf.ts')
      const pages = await exportPdf({ ...options, entry, out })
      return `${title}, ${pages} ${pages === 1 ? 'page' : 'pages'}`
    },
  },
  handout: {
    ...PDF_DEFAULTS,
    description: 'Export a handout: the article with its figures, space for notes, and the answers at the end',
    includesNotes: false,
    articleSuffix: '-handout.pdf',
    getTalkFileName: ({ language }) => `handout.${language}.pdf`,
    async write(deck, out, { letter }) {
      const { prepareDeckReading } = await import('../reading-view/prepare-from-deck.ts')
      const { printHandout } = await import('../reading-view/print-handout.ts')
      await printHandout(await prepareDeckReading(deck), { [letter ? 'letter' : 'a4']: out })
      return deck.title
    },
  },
  notes: {
    ...PDF_DEFAULTS,
    description: 'Export each slide above its speaker notes',
    includesNotes: true,
    articleSuffix: '-notes.pdf',
    getTalkFileName: ({ language }) => `notes.${language}.pdf`,
    async write({ entry, title }, out, options) {
      const { printNotes } = await import('./pdf/print-speaker-notes.ts')
      await printNotes({ ...options, entry, out, title, paper: options.letter ? 'Letter' : 'A4' })
      return title
    },
  },
  pptx: {
    description: 'Export the slides as an editable PowerPoint file',
    includesNotes: false,
    articleSuffix: '.pptx',
    talkFolder: 'dist/pptx',
    getTalkFileName: (deck, options) => `${getSlidesName(deck, options)}.pptx`,
    assertCanWrite: async (path, options) =>
      (await import('./export-pptx.ts')).assertCanWritePptx(path, options?.template),
    async write({ entry, language, title }, out, options) {
      const { exportPptx } = await import('./export-pptx.ts')
      const slides = await exportPptx({ ...options, entry, out, language, title })
      return `${title}, ${formatCount(slides, 'slide')}${options.notes ? ' with speaker notes' : ''}`
    },
  },
  html: {
    description: 'Export the slides as one HTML file',
    includesNotes: false,
    articleSuffix: '.html',
    talkFolder: 'dist/html',
    getTalkFileName: (deck, options) => `${getSlidesName(deck, { ...options, withClicks: false })}.html`,
    assertCanWrite: async path => (await import('./export-html.ts')).assertCanWriteHtml(path),
    backUpEdits: async path => (await import('./export-html.ts')).backUpEditedHtml(path),
    preload: preloadPrintPage,
    async write({ entry, language, title }, out, options) {
      const { exportHtml } = await import('./export-html.ts')
      return `${title}, ${formatCount(await exportHtml({ ...options, entry, out, language, title }), 'slide')}`
    },
  },
  png: {
    description: 'Export the slides as a folder of images',
    includesNotes: false,
    articleSuffix: '-png',
    talkFolder: 'dist/png',
    getTalkFileName: getSlidesName,
    assertCanWrite: async path => (await import('./export-png.ts')).assertCanWriteImages(path),
    async write({ entry, title }, out, options) {
      const { exportPng } = await import('./export-png.ts')
      return `${title}, ${formatCount(await exportPng({ ...options, entry, out }), 'image')}`
    },
  },
  sheet: {
    description: 'Export the slides as a folder of contact sheets',
    includesNotes: false,
    articleSuffix: '-sheet',
    talkFolder: 'dist/sheet',
    getTalkFileName: getSlidesName,
    assertCanWrite: async path => (await import('./export-png.ts')).assertCanWriteImages(path),
    async write({ entry, title }, out, options) {
      const { exportSheets } = await import('./export-sheets.ts')
      return `${title}, ${formatCount(await exportSheets({ ...options, entry, out }), 'contact sheet')}`
    },
  },
} satisfies Record<string, Exporter>

export type ExportFormat = keyof typeof EXPORTERS

/** The values of `--format`, and the exporter that each selects for the slides. */
export const SLIDE_FORMATS = {
  pdf: 'slides',
  pptx: 'pptx',
  html: 'html',
  png: 'png',
  sheet: 'sheet',
} as const satisfies Record<string, ExportFormat>

/** The PDF documents that have a flag of their own. */
export const FORMAT_FLAGS = ['handout', 'notes'] as const satisfies ExportFormat[]

export type FormatFlag = (typeof FORMAT_FLAGS)[number]

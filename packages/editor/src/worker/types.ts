import type { DiagnosticCode, DrawnDiagram } from '#compiler'
import type { DirectivePosition, SlideRange, SourcePassage, SourceRange } from '#compiler/source'
import type { ImportResult } from '#formats/files'

/** A slide, rendered to HTML. */
export interface EditorSlide {
  frontmatter: Record<string, unknown>
  /** HTML by slot */
  parts: Record<string, string>
  /** The speaker notes as HTML. */
  note: string
  /** Source lines in the article, from 1. */
  lines: [first: number, last: number]
  /** Where its directives go. Undefined if no directive can target it. */
  place?: DirectivePosition
  /** What hiding it covers. */
  range?: SlideRange
}

/** A block of the article with its plain text. */
export interface EditorPassage extends SourcePassage {
  /** The whole text, or each sentence of a paragraph. Empty if the source is shown verbatim. */
  words: string[]
  /** The items of a list. */
  items?: string[]
  /** The cells of a table. */
  rows?: string[][]
  /** None of it is public. */
  isHidden?: boolean
  /** Whether each sentence or item is in a hidden range. */
  hiddenParts?: boolean[]
}

/** A block of public text in the printed lesson. */
export interface LessonBlock extends Pick<SourcePassage, 'first' | 'last'> {
  kind: 'heading' | 'paragraph' | 'list'
  /** One entry per list item; a single entry otherwise. */
  texts: string[]
}

export interface EditorDeck {
  /** The text that it was compiled from. Never for an output. */
  source: string
  title: string
  language: string
  minutes: number
  slides: EditorSlide[]
  /** Possible leaks and wrong results. They stop every output. */
  errors: EditorDiagnostic[]
  warnings: EditorDiagnostic[]
  /** The whole source, private content included: for the author's own view, never for an output. */
  passages: EditorPassage[]
  /** The lines on which public text starts. */
  publicLines: number[]
  /** From each `slide: hide start` to its `slide: hide end`. */
  hiddenRanges: SourceRange[]
  /** The public text that goes with each slide. */
  lesson: LessonBlock[][]
  /** For an outline: the paragraphs of the article that each slide cites. */
  citedPassages?: string[][]
  /** Mermaid sources that haven't been rendered yet. */
  pendingDiagrams: { source: string; line: number }[]
  /** The deck as Slidev Markdown. */
  text: string
  /** The input path of each image, video and font, by its name in the deck. */
  assets: Record<string, string>
  /** The SVGs for `<Diagram>`, by name. */
  drawings: Record<string, string>
}

/** A file that the user opened, with its relative path. */
export interface InputFile {
  path: string
  bytes: Uint8Array
}

/** A diagram that the iframe rendered. */
export interface RenderedDiagram extends DrawnDiagram {
  svg: string
}

/** A one-line error or warning. */
export interface EditorDiagnostic {
  code?: DiagnosticCode
  line?: number
  message: string
}

/** The parameters and result of each request to the compiler worker. */
export interface WorkerMethods {
  /** Sets the files that the article can reference. */
  files: { params: { files: InputFile[] }; result: true }
  /** Stores the rendering of a Mermaid source. */
  diagram: { params: { source: string; drawn: RenderedDiagram[] }; result: true }
  /** Extracts the files from a ZIP archive or a Word document. */
  unpack: { params: { file: InputFile }; result: ImportResult | { exceededLimit: number } }
  /** Converts HTML to Markdown. */
  markdown: { params: { html: string }; result: string }
  deck: {
    params: { source: string; file: string; missing: string; notHere: string; isForAudience?: boolean }
    result: EditorDeck
  }
}

export type WorkerRequest = {
  [Kind in keyof WorkerMethods]: { id: number; kind: Kind } & WorkerMethods[Kind]['params']
}[keyof WorkerMethods]
export type WorkerResponse = { id: number; result: unknown } | { id: number; error: EditorDiagnostic }

import type { ImportedFile, ImportResult, ImportWarningType, WarningSink } from '#formats/files'
import { execFile } from 'node:child_process'
import { extname } from 'node:path'
import { strFromU8, strToU8 } from 'fflate'
import { ArticleError, decodeText } from '#compiler/utils'
/** Imports reStructuredText, LaTeX, RTF and OpenDocument files with the user's pandoc. */
import { MAX_UNPACKED_BYTES, unpack } from '#formats/documents'
import {
  adaptPandocMarkdown,
  convertEmbeddedPdfs,
  convertFrames,
  isBeamer,
  markAsCovered,
  prepareLatex,
  prepareOpenDocument,
  prepareRichText,
} from '#formats/pandoc'
import { expandLatexIncludes } from '../deck/latex-includes.ts'
import { cropImage } from './crop-image.ts'
import { embedPandocImages } from './embed-pandoc-images.ts'

/** `messages` are pandoc's own warnings. */
export interface PandocResult extends ImportResult {
  messages: string[]
}

const TIMEOUT_SECONDS = 60
const MARKDOWN = 'commonmark+pipe_tables+footnotes+strikeout+tex_math_dollars+fancy_lists+yaml_metadata_block'
const MARKDOWN_OPTIONS = [`--to=${MARKDOWN}`, '--standalone', '--wrap=none', '--shift-heading-level-by=1']
/** LaTeX commands that only set up the page. */
const RE_LAYOUT_COMMAND =
  /^\\(?:documentclass|use\w+|set\w+|[vh]space|\w*pagestyle|label|geometry|hypersetup|begin|end|bibliographystyle|color|inst|mode|AtBegin\w+|\w*beamertemplate|definecolor)\b|^[^{]*$/
/** In its sandbox, Debian's pandoc can't read the translations of terms such as "Abstract" either. */
const RE_TRANSLATION_WARNING = /Could not load translations|has no translation defined/
const RE_MISSING_INCLUDE = /Could not load include file (.+?) at /

function runPandoc(file: string, input: Uint8Array, args: string[]): Promise<{ output: Uint8Array; log: string }> {
  const options = { encoding: 'buffer', timeout: TIMEOUT_SECONDS * 1000, maxBuffer: MAX_UNPACKED_BYTES } as const
  return new Promise((resolve, reject) => {
    const child = execFile('pandoc', ['--verbose', ...args], options, (error, output, stderr) => {
      const log = String(stderr)
      if (!error) return resolve({ output, log })
      const reason = log
        .replaceAll(/^\[(?:INFO|WARNING)\].*\n(?: .*\n)*/gm, '')
        .trim()
        .split('\n')
        .slice(0, 2)
        .join(' ')
      let problem = `pandoc can't read it: ${reason || error.code}`
      if (error.code === 'ENOENT')
        problem = `${extname(file)} files need pandoc: install it from pandoc.org, or save the file as .docx or Markdown`
      else if (error.killed) problem = `pandoc didn't finish within ${TIMEOUT_SECONDS} seconds: split the file`
      else if (/option.*--sandbox/i.test(log)) problem = 'this pandoc is too old: install version 2.15 or later'
      reject(new ArticleError(file, 1, problem))
    })
    // The callback reports why pandoc stopped reading.
    child.stdin?.on('error', () => {}).end(input)
  })
}

/** `--sandbox` denies pandoc the file system and the network: it reads only standard input. */
const runSandboxed: typeof runPandoc = (file, input, args) => runPandoc(file, input, ['--sandbox', ...args])

/**
 * Debian's pandoc can't write Word documents in its sandbox, because it can't read its own templates (jgm/pandoc#8128).
 * So the user's file is parsed in the sandbox, and only a syntax tree that refers to no other file is written outside.
 */
async function convertToWord(file: string, input: Uint8Array, format: string, warnings: WarningSink) {
  const { output, log } = await runSandboxed(file, input, [`--from=${format}`, '--to=json'])
  const json = strFromU8(output)
  const notebook = json.includes('"Image"')
    ? strFromU8((await runSandboxed(file, input, [`--from=${format}`, '--to=ipynb'])).output)
    : '{ "cells": [] }'
  const embedded = embedPandocImages(json, notebook, () => warnings.add('unsupported-image'))
  const word = await runPandoc(file, strToU8(embedded), ['--from=json', '--to=docx', '--output=-'])
  return { output: word.output, log: log + word.log }
}

async function convertBeamer(file: string, source: string) {
  const { output, log } = await runSandboxed(file, strToU8(source), ['--from=latex', '--to=json'])
  const slides = convertFrames(strFromU8(output), source)
  const markdown = await runSandboxed(file, strToU8(slides), ['--from=json', ...MARKDOWN_OPTIONS])
  return { output: markdown.output, log: log + markdown.log }
}

function readMessages(log: string): string[] {
  const warnings = [...log.matchAll(/^\[WARNING\] (.*)/gm)]
    .map(([, message]) => `pandoc: ${message}`)
    .filter(message => !RE_TRANSLATION_WARNING.test(message))
  // Only the names: the argument of `\note` is private.
  const skipped = [...log.matchAll(/^\[INFO\] Skipped '(.*)/gm)]
    .map(([, content = '']) => (content.startsWith('\\begin{tikzpicture}') ? 'tikzpicture' : content))
    .filter(content => !content.startsWith('\\') || !RE_LAYOUT_COMMAND.test(content))
    .map(content => /^(?:\\|\.\. )?[\w-]*/.exec(content)?.[0])
    .filter(Boolean)
  return [...new Set(warnings), ...(skipped.length > 0 ? [`pandoc left out ${[...new Set(skipped)].join(', ')}`] : [])]
}

/** pandoc reports only the includes that it reaches, so a hidden one is never named. */
function explainInclude(message: string, refusals?: ReadonlyMap<string, string>): string {
  const requested = RE_MISSING_INCLUDE.exec(message)?.[1] ?? ''
  const name = refusals?.has(requested) ? requested : requested.replace(/\.tex$/, '')
  const cause = refusals?.get(name)
  return cause ? `the include ${name} is left out. ${cause}` : message
}

/** @throws {ArticleError} if pandoc is missing or fails */
export async function convertWithPandoc({ path, bytes }: ImportedFile, location = path): Promise<PandocResult> {
  const format = extname(path).slice(1).toLowerCase()
  if (format === 'rst' || format === 'tex') {
    const text = decodeText(bytes, path)
    const removed = new Set<ImportWarningType>()
    const latex = format === 'tex' ? expandLatexIncludes(text, location) : undefined
    const source = latex ? prepareLatex(latex.source, removed) : text
    const { output, log } =
      latex && isBeamer(latex.source)
        ? await convertBeamer(path, source)
        : await runSandboxed(path, strToU8(source), [`--from=${latex ? 'latex' : 'rst'}`, ...MARKDOWN_OPTIONS])
    const markdown = adaptPandocMarkdown(strFromU8(output))
    return {
      files: [{ path, bytes: strToU8(format === 'tex' ? convertEmbeddedPdfs(markdown) : markdown) }],
      warnings: Array.from(removed, type => ({ type, locations: [] })),
      messages: readMessages(log).map(message => explainInclude(message, latex?.refusals)),
    }
  }
  // These formats are styled by hand like Word documents, so they go through the same import.
  const found = new Set<ImportWarningType>()
  let isCovered = false
  const input =
    format === 'odt' ? prepareOpenDocument(bytes, found, () => (isCovered = true)) : prepareRichText(bytes, found)
  const { output, log } = await convertToWord(path, input, format, found)
  const result = await unpack({ path: path.replace(/\w+$/, 'docx'), bytes: output }, { cropImage })
  const [article] = result.files
  if (isCovered && article) article.bytes = strToU8(markAsCovered(strFromU8(article.bytes)))

  const warnings = [...Array.from(found, type => ({ type, locations: [] })), ...result.warnings]
  return { ...result, warnings, messages: readMessages(log) }
}

/** Converts a Jupyter notebook to Markdown. No cell is run: the outputs are those that were saved. */
import type { ImageFiles } from '../image-files.ts'
import type { ImportedFile, ImportResult } from '../types.ts'
import type { WarningLog } from '../warnings.ts'
import type { ConvertedOutput } from './outputs.ts'
import type { NotebookCell } from './schema.ts'
import { strToU8 } from 'fflate'
import { parseCached, RE_EMBEDDED_IMAGE } from '#compiler/source'
import { decodeText } from '#compiler/utils'
import { createImageFiles, getStem } from '../image-files.ts'
import { serializeImported } from '../serialize-markdown.ts'
import { createWarningLog } from '../warnings.ts'
import { demoteHeadings, extractMacros, hoistTitle, separateTagsFromText } from './markdown-cells.ts'
import { convertOutputs, storeImage } from './outputs.ts'
import { parseNotebook } from './parse-notebook.ts'
import { removeHiddenContent } from './visibility.ts'

interface NotebookContext {
  language: string
  images: ImageFiles
  warnings: WarningLog<number>
}

const RE_SLIDE = /^(?:sub)?slide$/

/** In Jupyter, a code fence or a comment ends with its cell. */
function closeOpenBlock(markdown: string): string {
  const last = parseCached(`${markdown}\n\nend`).children.at(-1)
  const opening = /^\s*(`{3,}|~{3,}|<!--)/.exec(markdown.slice(last?.position?.start.offset))?.[1]
  return opening ? `${markdown}\n${opening === '<!--' ? '-->' : opening}` : markdown
}

function convertMarkdownCell({ source, attachments }: NotebookCell, images: ImageFiles): string {
  let markdown = source.replace(
    RE_EMBEDDED_IMAGE,
    (url, type: string, data: string) => storeImage({ [`image/${type}`]: data }, images) ?? url,
  )
  for (const [name, bundle] of Object.entries(attachments ?? {})) {
    const references = [name, encodeURI(name)].map(url => `attachment:${url}`).filter(url => source.includes(url))
    const url = references.length > 0 ? storeImage(bundle, images) : undefined
    for (const reference of references) markdown = url ? markdown.replaceAll(reference, url) : markdown
  }
  return closeOpenBlock(separateTagsFromText(markdown))
}

/** Code and output become two columns, which the compiler keeps on one slide. The second ends at the first plot. */
function formatCodeCell(code: string, outputs: ConvertedOutput[]): string {
  const contents = outputs.map(({ content }) => closeOpenBlock(content.trim()))
  if (code === '' || outputs.length === 0) return [code, ...contents].join('\n\n')
  const plot = outputs.findIndex(({ kind }) => kind === 'image')
  const [start, end] = plot < 0 ? [0, outputs.length] : [plot, plot + 1]
  const columns = [[code, ...contents.slice(0, start)], contents.slice(start, end)]
  const markup = columns.map(column => `::: column\n\n${column.join('\n\n')}\n\n:::`)
  return [':::: columns', ...markup, '::::', ...contents.slice(end)].join('\n\n')
}

/** Inside the comment, `<` and `>` must not open or close another. The cell's own comments stay hidden. */
function formatNote(markdown: string): string {
  const text = markdown
    .replaceAll(/<!--[\s\S]*?(?:-->|$)/g, '')
    .replaceAll(/(--!?)>/g, '$1&gt;')
    .replaceAll('<!--', '&lt;!--')
  return text.trim() === '' ? '' : `<!-- note:\n${text.trim()}\n-->`
}

function convertCell(cell: NotebookCell, { language, images, warnings }: NotebookContext): string {
  const isNote = cell.metadata.slideshow?.slide_type === 'notes'
  // Notes show no images, so theirs aren't stored.
  const store = isNote ? createImageFiles('image') : images
  if (cell.cell_type === 'markdown') {
    const markdown = convertMarkdownCell(cell, store)
    return isNote ? formatNote(markdown) : markdown
  }
  const value = cell.source.replace(/^\n+/, '').trimEnd()
  const lang = cell.cell_type === 'code' ? language : 'text'
  const code = value && serializeImported([{ type: 'code', lang, value }]).trim()
  const outputs = convertOutputs(cell.outputs, { warnings, images: store, codeLines: value.split('\n').length })
  return isNote
    ? formatNote([code, ...outputs.map(({ content }) => content)].join('\n\n'))
    : formatCodeCell(code, outputs)
}

/** @throws {Error} if the file isn't a notebook in format 4 */
export function convertNotebook({ path, bytes }: ImportedFile): ImportResult {
  const { cells, frontmatter, language, execute } = parseNotebook(decodeText(bytes, path))
  const context: NotebookContext = { language, images: createImageFiles(path), warnings: createWarningLog() }
  const blocks: string[] = []
  const isSlideshow = cells.filter(cell => RE_SLIDE.test(cell.metadata.slideshow?.slide_type ?? '')).length > 1
  const macros: string[] = []
  let startsSlide = true
  for (const [index, cell] of removeHiddenContent(cells, execute).entries()) {
    context.warnings.place = index + (frontmatter ? 2 : 1)
    const type = cell.metadata.slideshow?.slide_type
    startsSlide ||= RE_SLIDE.test(type ?? '')
    let markdown = convertCell(cell, context)
    if (cell.cell_type === 'markdown' && cell.source === '') macros.push(extractMacros(cells[index]?.source ?? ''))
    if (cell.cell_type === 'markdown' && type !== 'notes') {
      markdown = demoteHeadings(markdown, !isSlideshow || blocks.length === 0 ? 'all' : startsSlide ? 'first' : 'none')
    }
    markdown = markdown.replace(/^\n+/, '').trimEnd()
    if (markdown === '') continue
    const continuesSection = type !== 'notes' && blocks.length > 0 && !/^#{1,6} /.test(markdown)
    if (continuesSection && startsSlide) blocks.push('<!-- slide: break -->')
    else if (continuesSection && type === 'fragment') blocks.push('<!-- slide: pause -->')
    startsSlide &&= type === 'notes'
    blocks.push(markdown)
  }
  // The author has chosen each slide's text, so all of it is shown, on one slide if it fits.
  const header =
    isSlideshow && !/^density:/m.test(frontmatter ?? '')
      ? (frontmatter ?? '---\n---').replace('\n', '\ndensity: slides\n')
      : frontmatter
  const text = `${[header, ...macros, ...hoistTitle(blocks)].filter(Boolean).join('\n\n')}\n`
  return {
    files: [{ path: `${getStem(path)}.md`, bytes: strToU8(text) }, ...context.images.files],
    warnings: context.warnings.list(cell => ({ cell })),
  }
}

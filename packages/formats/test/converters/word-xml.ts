/** Builds the WordprocessingML of test documents. */
import { escapeHtml } from '#base/html'

export const run = (text: string, format = '') => `<w:r><w:rPr>${format}</w:rPr><w:t>${escapeHtml(text)}</w:t></w:r>`
export const paragraph = (runs: string, format = '') => `<w:p><w:pPr>${format}</w:pPr>${runs}</w:p>`
export const line = (text: string, style = '') => paragraph(run(text), `<w:pStyle w:val="${style}"/>`)
export const item = (text: string, list = 1, level = 0) =>
  paragraph(run(text), `<w:numPr><w:ilvl w:val="${level}"/><w:numId w:val="${list}"/></w:numPr>`)
export const cell = (content: string, format = '') => `<w:tc><w:tcPr>${format}</w:tcPr>${content}</w:tc>`
export const table = (...rows: string[]) => `<w:tbl>${rows.map(row => `<w:tr>${row}</w:tr>`).join('')}</w:tbl>`
export const field = (type: string) => `<w:r><w:fldChar w:fldCharType="${type}"/></w:r>`
export const instruction = (text: string) => `<w:r><w:instrText>${text}</w:instrText></w:r>`
export const level = (index: number, format: string, text: string) =>
  `<w:lvl w:ilvl="${index}"><w:start w:val="1"/><w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/></w:lvl>`
export const TAB = '<w:r><w:tab/></w:r>'
export const UNDERLINE = '<w:u w:val="single"/>'
export const BOLD = '<w:b/>'
export const textBox = (content: string, attributes = '') =>
  paragraph(`<w:r><w:pict><v:shape ${attributes}><w:txbxContent>${content}</w:txbxContent></v:shape></w:pict></w:r>`)
/** A gap as it is written in Markdown. */
export const GAP = '\\_'.repeat(6)

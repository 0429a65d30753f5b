import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'

const COMPONENTS = new Map([
  ['EtcdWatch', { scene: 'etcd-watch' }],
  ['EtcdQuorum', {}],
  ['Scene', {}],
])

function compileSection(markdown: string, files: Record<string, string> = {}) {
  return compile(`## A\n\n${markdown}`, {
    file: 'a.md',
    findImage: url => ({ url: `./images/${url}`, width: 640, height: 400 }),
    findText: path => files[path],
    findComponent: name => COMPONENTS.get(name),
  })
}

/** Compiles Markdown under one heading and returns the plain text of its slides and notes. */
export function getSectionText(markdown: string, files?: Record<string, string>): string {
  return compileSection(markdown, files)
    .slides.slice(1, -1)
    .flatMap(({ body, slots, notes }) => [...body, ...slots.flatMap(({ nodes }) => nodes), ...notes])
    .map(block => toPlainText(block))
    .join(' / ')
}

/** Returns the generated Slidev Markdown. */
export function getSectionMarkdown(markdown: string, files?: Record<string, string>): string {
  return compileSection(markdown, files).text
}

/** Returns the warning messages. */
export function getSectionWarnings(markdown: string, files?: Record<string, string>): string[] {
  return compileSection(markdown, files).warnings.map(({ message }) => message)
}

/** Converts between the `<Diagram>` of a named diagram and the fence that stands for it in a committed deck. */
import type { NamedSource } from '../../named-diagrams.ts'
import type { DiagramProps } from './directives.ts'
import { parseSteps } from '#diagrams/source'
import { formatDiagramTag, keepDirectives, readProps } from './directives.ts'
import { replaceFences } from './find-fences.ts'

const RE_TAG = /^<Diagram name="([\w-]+)"(?: :steps='([^']*)')?(?: :highlight='([^']*)')?( numbered)? \/>$/gm
const RE_CLICK_DIRECTIVE = /^[ \t]*%% (?:step|captions|words|question|answer)\b.*/gm
const RE_TITLE = /^[ \t]*accTitle\b(.*)/m

/** Returns a diagram's source as one slide shows it. */
function applyProps(source: string, { steps, highlight, numbered }: DiagramProps): string {
  const directives = [
    ...(steps ?? []).map(ids => `step ${ids.join(' ')}`),
    ...(highlight ? [`highlight ${highlight.join(' ')}`] : []),
    ...(numbered ? ['numbered'] : []),
  ]
  const body = steps || highlight ? source.replace(RE_CLICK_DIRECTIVE, '') : source

  const text = keepDirectives([body, ...directives.map(directive => `  %% ${directive}`)].join('\n'))
  return text.replace(/\s*\n/g, '\n').trim()
}

/** Comments, indentation and blank lines aren't edits. */
function normalize(source: string): string {
  return keepDirectives(source)
    .replace(/\s*\n\s*/g, '\n')
    .trim()
}

function filterByTitle(diagrams: NamedSource[], source: string): NamedSource[] {
  const readTitle = (text: string) => RE_TITLE.exec(text)?.[1]?.trim()
  return diagrams.filter(diagram => readTitle(diagram.source) === readTitle(source))
}

/** Returns the tag that shows a fence with an existing drawing, or undefined if the fence needs a new one. */
export function findNamedTag(fence: string, diagrams: NamedSource[]): string | undefined {
  const written = normalize(fence)
  const props = readProps(written)

  for (const { name, source } of filterByTitle(diagrams, fence)) {
    const match = [props, { ...props, steps: parseSteps(written) }].find(
      candidate => normalize(applyProps(source, candidate)) === written,
    )
    if (match) return formatDiagramTag(name, match)
  }
  return undefined
}

/** Writes each named diagram as a fence. A tag stays if its fence would be restored as another one. */
export function convertTagsToFences(markdown: string, diagrams: NamedSource[]): string {
  return markdown.replace(RE_TAG, (tag, name: string, steps?: string, highlight?: string, numbered?: string) => {
    const diagram = diagrams.find(candidate => candidate.name === name)
    if (!diagram) return tag

    const source = applyProps(diagram.source, {
      steps: steps && JSON.parse(steps),
      highlight: highlight && JSON.parse(highlight),
      numbered: numbered !== undefined,
    })
    return findNamedTag(source, diagrams) === tag ? `\`\`\`mermaid\n${source}\n\`\`\`` : tag
  })
}

/** Replaces each fence with the tag that it was written from. An edited fence is recognised by its `accTitle`. */
export function convertFencesToTags(markdown: string, diagrams: NamedSource[]): string {
  return replaceFences(markdown, ({ source }) => {
    const [original] = filterByTitle(diagrams, source)
    return original && (findNamedTag(source, diagrams) ?? formatDiagramTag(original.name, readProps(source)))
  })
}

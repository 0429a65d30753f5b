/** The tags whose `of` names a file in snippets/: its extension, and what `of` leaves out. */
const SNIPPET_TAGS = {
  MarkedFile: { extension: '.yaml', omitted: '' },
  TerminalSession: { extension: '.console', omitted: '.console' },
}

type SnippetTag = keyof typeof SNIPPET_TAGS

interface SnippetProps {
  of?: string
  drawn?: boolean
  marks?: { label?: unknown }[]
  answer?: { label?: unknown }
}

/** The lines that `<MarkedFile drawn>` enlarges. */
const DRAWN_LINES = [/^kind:/m, /replicas:/, /image:/, /cpu:/]

export const isSnippetTag = (name: string): name is SnippetTag => Object.hasOwn(SNIPPET_TAGS, name)

/**
 * Says why a tag can't show its file. The slide and `podium check` both report it.
 * @param tag the component's name
 * @param props its props
 * @param props.of names the file
 * @param props.drawn whether the file is drawn as a Deployment
 * @param props.marks the lines to annotate
 * @param props.answer the last annotation
 * @param snippets the text of each file in snippets/, by its name or path
 */
export function describeSnippetProblem(
  tag: SnippetTag,
  { of, drawn, marks = [], answer }: SnippetProps,
  snippets: Record<string, string>,
): string | undefined {
  const { extension, omitted } = SNIPPET_TAGS[tag]
  const files = Object.entries(snippets).filter(([path]) => path.endsWith(extension))
  const texts = new Map(files.map(([path, text]) => [path.split('/').at(-1)!.replace(omitted, ''), text]))

  const choices = `Set "of" to one of: ${[...texts.keys()].join(', ')}`
  if (!of) return `no file is named. ${choices}`

  const text = texts.get(of)
  if (text === undefined) return `Podium has no file snippets/${of}${omitted}. ${choices}`

  if ([...marks, answer].some(mark => mark && !mark.label))
    return "a mark or the answer has no label. Write, for example, label: { en: 'How many' }"

  const canDraw = DRAWN_LINES.every(pattern => pattern.test(text))
  if (!drawn || canDraw) return undefined

  return `snippets/${of} isn't a Deployment with replicas, an image and a CPU request. Remove "drawn"`
}

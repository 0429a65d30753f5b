import { isMap, isScalar, isSeq, LineCounter, parseDocument } from 'yaml'
import { MAX_SLEEP_SECONDS, parseScriptLine, SLEEP_USAGE } from './parse-script-line.ts'

/** The scene name under which a block is requested. Its input is a {@link SceneScript}. */
export const SCENE_BLOCK = 'scene-block'

/** An author's caption for a command's first click, or for click `click` of `total`. */
export interface SceneCaption {
  text: string
  line: number
  click?: number
  total?: number
}

export interface SceneCommand {
  /** A shell command, with its here-document if it has one. */
  text: string
  line: number
  mustFail?: true
  /** How long the cluster runs after the command. By default, until it settles. */
  seconds?: number
  captions?: SceneCaption[]
}

/** A parsed `scene` block. Lines count from the opening fence, so that edits above the block don't change it. */
export interface SceneScript {
  nodes: number
  /** The Service that gets steady traffic. */
  visitors?: { service: string; line: number }
  /** The letter of the first pod. Default: A. */
  firstPod?: string
  begin: SceneCommand[]
  commands: SceneCommand[]
  /** Lines that look like commands, but count as pasted output because other lines have a prompt. */
  unpromptedLines?: number[]
  /** The files that the commands read, by name. */
  files: Record<string, string>
}

/** An invalid `scene` block. `line` counts from the opening fence. */
export class SceneBlockError extends Error {
  override readonly name = 'SceneBlockError'
  readonly line: number

  constructor(line: number, message: string) {
    super(message)
    this.line = line
  }
}

const DEFAULT_NODES = 3
const MAX_NODES = 5
const MAX_COMMANDS = 40

type SourceLine = [line: number, text: string]
type SceneFields = Pick<SceneScript, 'nodes' | 'visitors' | 'firstPod' | 'begin'>

/** @throws {SceneBlockError} */
export function parseSceneBlock(source: string): SceneScript {
  const lines = source.split('\n').map((text, index): SourceLine => [index + 1, text])
  const hasFields = /^\w+:(?:\s|$)/.test(lines.find(([, text]) => /^[^#\s]/.test(text))?.[1] ?? '')
  const end = hasFields ? lines.findIndex(([, text]) => text.trimEnd() === '---') : -1
  if (hasFields && end < 0) throw new SceneBlockError(1, 'add a line with --- between the fields and the commands')
  const unpromptedLines: number[] = []
  const fields = parseFields(source.split('\n', Math.max(end, 0)).join('\n'), unpromptedLines)
  const commands = parseCommands(lines.slice(end + 1), unpromptedLines)
  if (commands.length === 0) throw new SceneBlockError(end + 1, 'there is no command. Add a kubectl command')
  const excess = [...fields.begin, ...commands][MAX_COMMANDS]
  if (excess) throw new SceneBlockError(excess.line, `more than ${MAX_COMMANDS} commands. Split the scene`)
  return { ...fields, commands, ...(unpromptedLines.length > 0 && { unpromptedLines }), files: {} }
}

function parseFields(source: string, unpromptedLines: number[]): SceneFields {
  const lineCounter = new LineCounter()
  const { contents, errors } = parseDocument(source, { lineCounter, prettyErrors: false })
  const getLine = (node: unknown) => lineCounter.linePos((node as { range?: number[] } | null)?.range?.[0] ?? 0).line
  const [error] = errors
  if (error) throw new SceneBlockError(getLine({ range: error.pos }), `the fields aren't valid YAML: ${error.message}`)
  const fields: SceneFields = { nodes: DEFAULT_NODES, begin: [] }
  for (const { key, value: node } of isMap(contents) ? contents.items : []) {
    const [name, line, value] = [String(key), getLine(key), isScalar(node) ? node.value : undefined]
    if (name === 'nodes') {
      if (typeof value !== 'number' || !Number.isInteger(value) || value < 1 || value > MAX_NODES)
        throw new SceneBlockError(line, `nodes must be a number from 1 to ${MAX_NODES}`)
      fields.nodes = value
    } else if (name === 'visitors') {
      if (typeof value !== 'string') throw new SceneBlockError(line, 'visitors must be the name of a Service')
      fields.visitors = { service: value, line }
    } else if (name === 'firstPod') {
      if (typeof value !== 'string' || !/^[A-Z]$/.test(value))
        throw new SceneBlockError(line, 'firstPod must be a capital letter from A to Z')
      fields.firstPod = value
    } else if (name === 'begin') {
      const items = (isSeq(node) ? node.items : [node]).flatMap(item => {
        if (!isScalar(item) || typeof item.value !== 'string')
          throw new SceneBlockError(getLine(item), 'begin must be a list of commands. Quote one that contains ": "')
        return item.value.split('\n').map((text): SourceLine => [getLine(item), text])
      })
      fields.begin = parseCommands(
        items.filter(([, text]) => !text.startsWith('#')),
        unpromptedLines,
      )
    } else {
      throw new SceneBlockError(line, `unknown field "${name}". Valid fields: nodes, visitors, begin, firstPod`)
    }
  }
  return fields
}

/** The start of a command, which no command prints at the start of a line. */
const RE_COMMAND_START =
  /^(?:! +)?(?:(?:kubectl|k) (?!controls )[a-z-]|(?:stop|start|cut|heal) (?:node-?\d|scheduler|controllers|api-server|kube-[a-z])|sleep \d|load \S+ [\d.]|curl )/

function parseCommands(lines: readonly SourceLine[], unpromptedLines: number[]): SceneCommand[] {
  const hasPrompts = lines.some(([, text]) => /^\s*\$ /.test(text))
  const commands: SceneCommand[] = []
  let captions: SceneCaption[] = []
  const rest = lines.values()
  for (const [line, written] of rest) {
    const trimmed = written.trim()
    if (trimmed.startsWith('#')) addCaption(captions, trimmed.replace(/^#+\s*/, ''), line)
    if (hasPrompts && RE_COMMAND_START.test(written)) unpromptedLines.push(line)
    if (trimmed === '' || trimmed.startsWith('#') || (hasPrompts && !trimmed.startsWith('$ '))) continue

    const { text, mustFail, seconds } = parseScriptLine(readCommand([line, trimmed], rest))
    const previous = commands.at(-1)
    if (seconds !== undefined) checkSleep(seconds + (previous ? sumSeconds(previous) : 0), line)
    if (seconds !== undefined && previous) {
      previous.seconds = (previous.seconds ?? 0) + seconds
      continue
    }

    commands.push({ text, line, ...(mustFail && { mustFail }), ...(captions.length > 0 && { captions }) })
    captions = []
  }
  if (captions[0]) throw new SceneBlockError(captions[0].line, 'no command follows this caption. Move it above one')
  return commands
}

/** A comment without a click number continues the one directly above it. */
function addCaption(captions: SceneCaption[], comment: string, line: number): void {
  const [, click, total, text = comment] = /^(\d+)\/(\d+)\s+(.*)/.exec(comment) ?? []
  const previous = captions.at(-1)
  if (!click) {
    if (previous) previous.text = `${previous.text} ${text}`.trim()
    else if (text) captions.push({ text, line })
  } else if (Number(click) < 1 || Number(click) > Number(total)) {
    throw new SceneBlockError(line, `there is no click ${click} of ${total}. Run "podium scenes FILE" to list them`)
  } else {
    captions.push({ text, line, click: Number(click), total: Number(total) })
  }
}

/** A `sleep` that follows no command is a command of its own. */
function sumSeconds({ text, seconds = 0 }: SceneCommand): number {
  return seconds + (parseScriptLine(text).seconds ?? 0)
}

function checkSleep(seconds: number, line: number): void {
  if (!(seconds <= MAX_SLEEP_SECONDS)) throw new SceneBlockError(line, SLEEP_USAGE)
}

const RE_QUOTED_OR_COMMENT = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<=\s)#.*/gs
const MAX_COMMAND_LINES = 100

const RE_HERE_DOCUMENT_BODY = /(<<-?\s*['"\\]?[\w-].*)\n[\s\S]*/

/** A here-document is input, like a file, so no output shows it. */
export function omitHereDocument(command: string): string {
  return command.replace(RE_HERE_DOCUMENT_BODY, '$1')
}

/** Lists the shell comments at the ends of a command's lines. */
export function listTrailingComments(command: string): string[] {
  return (
    omitHereDocument(command)
      .match(RE_QUOTED_OR_COMMENT)
      ?.filter(match => match.startsWith('#')) ?? []
  )
}

/** Reads the lines that continue a command: after a backslash or an operator, in quotes, or in a here-document. */
function readCommand([line, first]: SourceLine, rest: Iterator<SourceLine>): string {
  const readLine = (missing: string): string => {
    const next = rest.next()
    if (next.done) throw new SceneBlockError(line, `the command is incomplete. Add ${missing}`)
    return next.value[1]
  }
  let text = first
  for (let count = 1; ; count++) {
    const unquoted = text.replace(RE_QUOTED_OR_COMMENT, '_')
    if (count > MAX_COMMAND_LINES)
      throw new SceneBlockError(line, `the command has more than ${MAX_COMMAND_LINES} lines. Check its quotes`)
    if (/['"]/.test(unquoted)) text += `\n${readLine('the closing quote')}`
    else if (/(?:[\\|]|&&)$/.test(unquoted))
      text = `${text.replace(/\\$/, '')}${text.endsWith('\\') ? '' : ' '}${readLine('its next line').trim()}`
    else break
  }
  const hasHereDocument = /(?<!<)<<(?!<)/.test(text.replace(RE_QUOTED_OR_COMMENT, '_'))
  const marker = hasHereDocument && /<<-?\s*['"\\]?([\w-]+)/.exec(text)?.[1]
  if (!marker) return text
  const body = [text]
  do body.push(readLine(`a line with ${marker} to end the here-document`))
  while (body.at(-1)?.trim() !== marker)
  return body.join('\n')
}

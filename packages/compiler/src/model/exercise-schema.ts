/** The YAML schema of cluster exercises, as written in an article's `exercise` block or in an exercise file. */
import { closestMatch } from 'leven'
import { LineCounter, parseDocument } from 'yaml'
import { insertNonBreakingSpaces } from './non-breaking-spaces.ts'

/** The text shown to the learner. Backticks enclose object names and commands. */
export interface ExerciseText {
  title: string
  /** The situation when the learner starts. */
  story: string
  /** One sentence. */
  goal: string
  /** One label for each line of `solved`. Without labels, the checklist shows the conditions. */
  checklist?: readonly string[]
  /** From where to look (first) to what to type (last). */
  hints: readonly string[]
  /** What the learner should have observed. */
  notice: string
  /** The explanation. */
  why: string
}

export interface Exercise extends ExerciseText {
  /** Its id in URLs: `typo`. */
  id: string
  /** Its heading in the exercise list. */
  part: string
  /** Setup commands, or a link to a prepared cluster. */
  begin: readonly string[] | string
  /** Simulated seconds between the setup and the start. */
  seconds: number
  /** Success conditions. `src/exercises/conditions.ts` defines the syntax. */
  solved: readonly string[]
  /** If set, the control plane must be running, and the conditions must go on holding for this many seconds. */
  stableSeconds?: number
  /** The objects to list beside the cluster, such as `service/shop` or `pods -l app=shop`. */
  show?: readonly string[]
  /** Hides the cause until the learner inspects it. By default, an exercise with `begin` is diagnostic. */
  diagnostic?: boolean
  /** A command or file that one click inserts into the terminal. */
  gives: string
  /** A sample solution, which `podium exercises` runs. */
  solution: readonly string[]
  /** The article headings or scenes after which it is offered. */
  read: readonly string[]
}

/** An invalid exercise. `line` is 1-based within its YAML. */
export class ExerciseError extends Error {
  override readonly name = 'TaskError'
  line: number
  /** The invalid field, for errors found only by running the exercise. */
  entry: keyof Exercise | undefined

  constructor(message: string, where: number | keyof Exercise = 1) {
    super(message)
    this.line = typeof where === 'number' ? where : 1
    this.entry = typeof where === 'number' ? undefined : where
  }
}

const FIELD_TYPES = {
  id: 'text',
  part: 'text',
  title: 'text',
  story: 'text',
  goal: 'text',
  begin: 'lines',
  seconds: 'number',
  solved: 'lines',
  checklist: 'lines',
  stableSeconds: 'number',
  show: 'lines',
  diagnostic: 'boolean',
  gives: 'text',
  hints: 'lines',
  notice: 'text',
  why: 'text',
  solution: 'lines',
  read: 'lines',
} as const satisfies Record<keyof Exercise, 'text' | 'lines' | 'number' | 'boolean'>

const FIELD_NAMES = Object.keys(FIELD_TYPES)
function isScalar(value: unknown): value is string | number | boolean {
  return ['string', 'number', 'boolean'].includes(typeof value)
}

/** Long enough for the effects of the setup to be visible. */
const DEFAULT_SECONDS = 20

/** The grader simulates this time ahead while the learner waits. */
const MAX_STABLE_SECONDS = 600

/** Returns a field's normalized value, or an error message. */
function validateField(name: keyof Exercise, value: unknown): { value: unknown } | string {
  if (FIELD_TYPES[name] === 'number') {
    return typeof value === 'number' && value >= 0 && value <= 86_400
      ? { value }
      : `${name} must be a number of seconds, such as ${name}: 20`
  }
  if (FIELD_TYPES[name] === 'boolean') return typeof value === 'boolean' ? { value } : `${name} must be true or false`
  if (FIELD_TYPES[name] === 'text') {
    return isScalar(value) ? { value: String(value).trim() } : `${name} must be a string. Quote it if it contains ": "`
  }
  const all = Array.isArray(value) ? value : [value]
  return all.length > 0 && all.every(isScalar)
    ? { value: all.map(line => String(line).trim()) }
    : `${name} must be a list of strings. Quote any item that contains ": "`
}

/** A cluster link, as created by the *Link* button. */
const RE_LINK = /^(?:https?:\/\/\S+#)?\d+\.[\w~-]{20,}$/

/** Validates fields and applies defaults. @throws {ExerciseError} at the line that `getLine` returns for the field */
export function createExercise(
  entries: Readonly<Record<string, unknown>>,
  getLine: (name: string) => number = () => 1,
): Exercise {
  const task: Record<string, unknown> = {
    id: '',
    part: '',
    title: '',
    story: '',
    begin: [],
    seconds: DEFAULT_SECONDS,
    gives: '',
    hints: [],
    notice: '',
    why: '',
    solution: [],
    read: [],
  }
  for (const [name, rawValue] of Object.entries(entries)) {
    if (!Object.hasOwn(FIELD_TYPES, name)) {
      const suggestion = closestMatch(name, FIELD_NAMES, { maxDistance: 2 })
      throw new ExerciseError(
        `unknown field "${name}". ` +
          `${suggestion ? `Did you mean "${suggestion}"?` : `Valid fields: ${FIELD_NAMES.filter(known => known !== 'part').join(', ')}`}`,
        getLine(name),
      )
    }
    const read = validateField(name as keyof Exercise, rawValue)
    if (typeof read === 'string') throw new ExerciseError(read, getLine(name))
    task[name] = read.value
  }
  if (!task.goal)
    throw new ExerciseError('missing goal. Add one sentence, such as "goal: Get both pods of shop ready."')
  if (!(task.solved as string[] | undefined)?.length)
    throw new ExerciseError('missing solved. Add a condition, such as "solved: 2 pods -l app=shop ready"')
  if (task.id && !/^[\p{Ll}\p{Lo}\d]+(?:-[\p{Ll}\p{Lo}\d]+)*$/u.test(String(task.id))) {
    throw new ExerciseError(
      'id must contain only lowercase letters, digits and dashes, such as id: wrong-image',
      getLine('id'),
    )
  }
  const { checklist, solved, stableSeconds = 0 } = task as unknown as Exercise
  if (checklist && checklist.length !== solved.length) {
    throw new ExerciseError(
      `checklist needs one label for each line of solved: expected ${solved.length}, found ${checklist.length}`,
      getLine('checklist'),
    )
  }
  if (stableSeconds > MAX_STABLE_SECONDS)
    throw new ExerciseError(`stableSeconds must be at most ${MAX_STABLE_SECONDS}`, getLine('stableSeconds'))
  const [link, ...more] = task.begin as string[]
  return { ...task, begin: link && !more.length && RE_LINK.test(link) ? link : task.begin } as Exercise
}

/** Parses the YAML of an `exercise` block. @throws {ExerciseError} */
export function parseExercise(text: string): Exercise {
  const lines = new LineCounter()
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false, logLevel: 'silent' })
  const [error] = document.errors
  if (error) {
    throw new ExerciseError(
      `${error.message}. Quote any value that contains ": " or starts with punctuation`,
      lines.linePos(error.pos[0]).line,
    )
  }
  const entries = toData(document)
  if (typeof entries !== 'object' || entries === null || Array.isArray(entries))
    throw new ExerciseError('expected YAML fields, such as "goal: Get both pods of shop ready."')
  const getLine = (name: string) => {
    const found = (
      document.contents as { items?: { key?: { value?: unknown; range?: [number, number, number] } }[] } | null
    )?.items?.find(({ key }) => String(key?.value) === name)
    return found?.key?.range ? lines.linePos(found.key.range[0]).line : 1
  }
  return createExercise(entries as Record<string, unknown>, getLine)
}

/** Rejects YAML aliases, which can expand exponentially. */
function toData(document: ReturnType<typeof parseDocument>): unknown {
  try {
    return document.toJS({ maxAliasCount: 0 })
  } catch {
    throw new ExerciseError('YAML aliases are not allowed. Quote any value that starts with *')
  }
}

/** A multilingual exercise file: the learner's text is nested under `en` or `fr`. */
export interface ExerciseFile {
  parts: Readonly<Record<string, Readonly<Record<string, string>>>>
  tasks: readonly Readonly<Record<string, unknown>>[]
}

/** Returns a file's exercises in one language. @throws {ExerciseError} */
export function localizeExercises({ parts, tasks }: ExerciseFile, language: string): Exercise[] {
  // Commands in backticks are left unchanged.
  const formatProse = (text: string) =>
    text
      .split('`')
      .map((part, at) => (at % 2 ? part : insertNonBreakingSpaces(part, language)))
      .join('`')
  return tasks.map(({ part, ...task }) => {
    const shared = Object.entries(task).filter(([name]) => Object.hasOwn(FIELD_TYPES, name))
    const localized = Object.entries((task[language] ?? task.en) as Record<string, string | string[]>).map(
      ([name, text]) => [name, Array.isArray(text) ? text.map(formatProse) : formatProse(text)],
    )
    return createExercise({
      ...Object.fromEntries([...shared, ...localized]),
      part: formatProse(parts[String(part)]?.[language] ?? parts[String(part)]?.en ?? ''),
    })
  })
}

const RE_EXERCISE_FIELD = /(?:^|[{,])[ \t]*["']?(?:goal|solved|solution)["']?[ \t]*:/m

/** Whether a code block's text is meant as an exercise, in any of YAML's styles. */
export function hasExerciseField(text: string): boolean {
  return RE_EXERCISE_FIELD.test(text)
}

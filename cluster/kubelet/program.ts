/** What runs in a pretend container: what it says and when, which ports it answers on, and how it ends. */
import type { Container } from '../objects.ts'
import type { Surroundings } from './shell/machine.ts'
import type { Outcome } from './shell/outcome.ts'
import { findImage } from './images.ts'
import { isServiceVariable } from './service-variables.ts'
import { programs } from './shell/programs.ts'
import { execute } from './shell/run.ts'
import { inRound } from './shell/text.ts'

/** What containers of an image do. Times in ms after the start. */
export interface Image {
  /** Ports that it answers on, once `startsAfter` is over. */
  listens?: readonly number[]
  startsAfter?: number
  /** What it answers over HTTP, by its name in sites.ts. */
  site?: string
  /** HTTP paths that it has, where no more is known: others are 404. Absent: it answers all. */
  paths?: readonly string[]
  says?: readonly string[]
  /** It ends by itself. */
  exits?: { after: number, code: number }
  /** How long it takes to end when it is asked to. Absent: as process 1 of its container it doesn't hear the signal. */
  endsAfter?: number
  /** One of these variables must be set, or it says so and ends with 1. */
  needs?: { variables: readonly string[], says: readonly string[] }
  /** Whether it has a shell and the usual small programs. */
  shell?: boolean
  /** A small program that it starts with the container's arguments, unless they name another. */
  entry?: string
  /** Where its programs start, if that isn't the root. */
  workingDir?: string
  /** The names of its own program. Absent: whatever is no small program is its own. */
  runs?: readonly string[]
  /** It answers on the ports that its container declares, if it declares any. */
  plain?: true
  /** What it is with a first argument of that name. */
  modes?: Readonly<Record<string, Image>>
}

/** A container's program, as it will go if nobody interferes. */
export interface Program extends Omit<Outcome, 'becomes'> {
  listens: readonly number[]
  startsAfter: number
  paths?: readonly string[]
  site?: string
  /** The words that started it. */
  words?: readonly string[]
  endsAfter?: number
  /** Why it can't start at all. */
  error?: string
}

const none = { listens: [], startsAfter: 0, wrote: [] }

type Config = Pick<Container, 'command' | 'args' | 'env' | 'ports'> & { stdin?: boolean }

/** The ports that it answers on: those of its arguments, `--http-port=8080`; a plain server's are its container's. */
function portsOf({ listens = [], plain }: Image, { command = [], args = [], ports = [] }: Config): readonly number[] {
  const named = [...command, ...args].flatMap(word => /^--?(?:(?:http-)?port|listen)=:?(\d+)$/.exec(word)?.[1] ?? [])
  const declared = plain ? ports.flatMap(({ containerPort }) => containerPort ?? []) : []
  return listens.length && named.length ? named.map(Number) : declared.length ? declared : listens
}

function ownProgram(image: Image, config: Config): Program {
  const { startsAfter = 0, paths, says = [], exits, endsAfter, site, needs, shell, runs } = image
  const { env = [], command = [], args = [], stdin } = config
  const listens = portsOf(image, config)
  const lines = (texts: readonly string[]) =>
    texts.map(text => ({ at: Math.min(startsAfter, exits?.after ?? Infinity), text }))
  if (needs && !env.some(({ name }) => needs.variables.includes(name)))
    return { ...none, says: lines(needs.says).map(line => ({ ...line, at: 200 })), time: 250, code: 1 }
  // A shell that nobody types into is over at once.
  const end = exits ?? (shell && !runs && !listens.length && !stdin ? { after: 10, code: 0 } : undefined)
  return {
    ...none,
    listens,
    startsAfter,
    ...(paths && { paths }),
    ...(site && { site, words: [...command, ...args] }),
    ...(endsAfter !== undefined && { endsAfter }),
    says: lines(says),
    time: end?.after ?? 0,
    ...(end && { code: end.code }),
  }
}

/** busybox' own web server. */
const webServer: Image = { listens: [80], endsAfter: 100, site: 'busybox' }
const nameOf = ([word = '']: readonly string[]) => word.split('/').at(-1)!
/** Words that a shell knows besides its small programs. */
const ownWords = /^(?:sh|bash|ash|dash|exec|command|time|nice|nohup|env|eval|timeout|xargs)$/
const isSmall = (name: string) => ownWords.test(name) || Object.hasOwn(programs, name)

/** Whether these words start what the image is for: by its name, or because nobody else is called so. */
export function isOwn({ runs, listens, shell }: Image, words: readonly string[]): boolean {
  const name = nameOf(words)
  const isMeant = runs ? runs.includes(name) : Boolean(listens?.length) && !isSmall(name)
  return isMeant || (Boolean(shell) && name === 'httpd')
}

/** Whether a container's own program is a shell that one may type into. */
export function isShell({ image = '', command, args = [] }: Pick<Container, 'image' | 'command' | 'args'>): boolean {
  const words = [...command ?? [], ...args]
  const found = findImage(image)
  return words.length
    ? /^(?:sh|bash|ash|dash)$/.test(nameOf(words)) && words.slice(1).every(word => /^-[il]+$/.test(word))
    : 'image' in found && Boolean(found.image.shell && !found.image.runs && !found.image.listens)
}

/** Why a runtime can't start these words; undefined: it can. */
export function problemOf(image: Image, words: readonly string[]): string | undefined {
  if (isOwn(image, words) || (image.shell && isSmall(nameOf(words))))
    return undefined
  const reason = words[0]?.includes('/')
    ? `stat ${words[0]}: no such file or directory`
    : 'executable file not found in $PATH'
  return `exec: "${words[0]}": ${reason}`
}

/** The program that goes on where a script has started it: after its last line, if it is the last. */
function continued({ becomes, ...outcome }: Outcome, image: Image, config: Config): Program {
  if (!becomes)
    return { ...none, ...outcome }
  const port = nameOf(becomes) === 'httpd' && !image.runs?.includes('httpd')
    ? Number(becomes[becomes.indexOf('-p') + 1]) || 80
    : undefined
  const { says, time, startsAfter, ...own } = ownProgram(port ? { ...webServer, listens: [port] } : image, {
    ...config,
    command: [...becomes],
    args: [],
  })
  const later = outcome.time
  return {
    ...own,
    ...outcome,
    startsAfter: later + startsAfter,
    time: later + time,
    says: [...outcome.says, ...says.map(line => ({ ...line, at: line.at + later }))],
    ...(own.code !== undefined && { code: own.code }),
  }
}

/** The program of a container of this image; `around` is what it finds there. */
export function programOf(image: Image, config: Config, around: Surroundings = {}): Program {
  const { env = [] } = config
  const own = Object.fromEntries(env.map(({ name, value = '' }) => [name, value]))
  // Some names only the node knows: what it has answered comes first.
  const namesServices = [...(config.command ?? []), ...(config.args ?? []), ...Object.values(own)].some(text =>
    [...text.matchAll(/\$\(([^()]+)\)/g)].some(([, name = '']) => isServiceVariable(name) && !(name in own)))
  const [known, ...replies] = around.replies ?? []
  if (namesServices && !known)
    return { ...none, says: [], time: 0, asks: { question: { host: '', services: true }, at: 0, patience: 5_000 } }
  const variables = namesServices
    ? Object.fromEntries(
        Object.entries(own).map(([name, value]) => [name, expandReferences(value, known!.variables ?? {})]),
      )
    : own
  const [command = [], args = []] = [config.command, config.args].map(words =>
    words?.map(word => expandReferences(word, namesServices ? { ...known!.variables, ...variables } : variables)))
  const words
    = image.entry && !command.length && !isSmall(nameOf(args)) ? [image.entry, ...args] : [...command, ...args]
  const mode = image.modes && words.find(word => !word.startsWith('-') && Object.hasOwn(image.modes!, word))
  if (mode)
    return ownProgram(image.modes![mode]!, config)
  const name = nameOf(words)
  const runs = (given: readonly string[]) => isOwn(image, given)
  // What follows an image's own program are its arguments.
  if (!words.length || runs(words) || (!command.length && (name.startsWith('-') || !image.shell))) {
    return name === 'httpd'
      ? continued({ says: [], time: 0, wrote: [], becomes: words }, image, config)
      : ownProgram(image, config)
  }
  const error = problemOf(image, words)
  if (error)
    return { ...none, says: [], time: 0, error }
  return continued(
    execute(words, { ...around, ...(namesServices && { replies }), variables, runs, first: words.join(' ') }),
    image,
    config,
  )
}

/**
 * `$(NAME)` in arguments and variables; what isn't known stays as it is, and so does `$$(NAME)`, with one sign less.
 * Models third_party/forked/golang/expansion/expand.go
 */
export function expandReferences(text: string, variables: Readonly<Record<string, string>>): string {
  return text.replaceAll(/\$\$|\$\(([^()]+)\)/g, (whole, name?: string) =>
    whole === '$$' ? '$' : (variables[name!] ?? whole))
}

/** What a program has said, ms after its start: the last `most` lines. */
export function saidBy(
  { says, repeats }: Pick<Program, 'says' | 'repeats'>,
  passed: number,
  most = 1_000,
): { at: number, text: string }[] {
  const lines: { at: number, text: string }[] = says.filter(({ at }) => at <= passed)
  if (!repeats || passed < repeats.from)
    return lines.slice(-most)
  const rounds = Math.floor((passed - repeats.from) / repeats.every)
  const first = Math.max(0, rounds - Math.ceil(most / Math.max(1, repeats.says.length)))
  for (let round = first; repeats.says.length && round <= rounds; round++) {
    lines.push(
      ...repeats.says
        .map(({ at, text }) => ({ at: at + repeats.from + round * repeats.every, text: inRound(text, round) }))
        .filter(({ at }) => at <= passed),
    )
  }
  return lines.slice(-most)
}

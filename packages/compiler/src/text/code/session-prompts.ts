/** Recognizes the prompts of shells and interpreters. */
import { RE_LONG_PROMPT } from './line-start.ts'

export interface Prompt {
  /** With the space after it. */
  text: string
  /** An interpreter has a second prompt, which is the only sign that a command continues. */
  continuation?: RegExp
  isWindows?: boolean
}

export interface Session {
  /** The 0-based line of the first command. */
  line: number
  /** Output has lines that start with `#`, `%`, `>` or `➜` too, so only the session's own sign is a prompt. */
  sign?: string
}

const SESSION_LANGUAGES = new Set(['console', 'shellsession', 'shell-session', 'terminal'])
const SHELL_LANGUAGES = new Set('bash sh shell shellscript zsh fish powershell ps ps1 pwsh bat batch cmd'.split(' '))
const PLAIN_LANGUAGES = new Set(['', 'text', 'txt', 'plain', 'plaintext'])
/** Their interpreter's prompt is `>`. */
const ANGLE_LANGUAGES = new Set(['r', 'js', 'javascript', 'lua'])

const INTERPRETERS: [prompt: RegExp, continuation: RegExp][] = [
  [/^>>>(?: |$)/, /^\.{3}(?: |$)/],
  [/^In \[\d+\]: /, /^ +\.{3}:(?: |$)/],
  [/^(?:mysql|sqlite|SQL|MariaDB \[[\w()]+\])> /, /^ +(?:-|\.{3})> /],
  [/^\w+=\*?[#>] /, /^\w+[-(']\*?[#>] /],
  [/^irb\(\w+\):[\d:]+> /, /^irb\(\w+\):[\d:]+[*>"] (?= |end\b)/],
  [/^julia> /, /^ {7}/],
  [/^scala> /, /^ +\| /],
]
const RE_WINDOWS_PROMPT = /^(?:\([\w.-]+\) ?)?(?:PS(?: [^>]*)?|[A-Za-z]:\\[^>]*)> ?/
/** Those of `bash-5.2#`, BusyBox and Kali too. */
const RE_SHELL_PROMPT = /^(?:[$❯]|\w*sh-[\d.]+[$#]|[/~]\S* [#$]|[\w.-]+:[/~]\S* ?[#$]|└─[$#])(?: +|$)/
/** Oh My Zsh names the folder and the branch after its arrow. */
const RE_SIGN = /^(?:➜ {2}\S+ (?:git:\(\S+\) (?:✗ )?)?|[#%>➜] +)/
/** The second prompts of R and Node.js. */
const RE_MORE = /^(?:\+|\.{3}) /
/** `> empty.txt` creates a file. */
const RE_EMPTY_REDIRECTION = /^> [^\s./]*[./]\S*$/

const RE_KNOWN_COMMAND = new RegExp(
  `^(?:\\./|(?:${`apk apt apt-get brew cat cd chmod chown cp crictl curl df dnf docker echo exit git grep helm id ip iptables
    journalctl kubeadm kubectl ls mkdir modprobe mount mv npm npx pacman pip podman ps pwd python3? rm rpm sed ssh sudo
    sysctl systemctl tar touch uname useradd vim? wget whoami yum zypper`.replaceAll(/\s+/g, '|')})(?: |$))`,
)
const RE_COMMAND_NAME = /^(?:[a-z][\w.+-]*|(?:\/[\w.+-]+)+)(?: |$)/
const RE_PROSE = /\s(?:the|an?|to|of|for|your|and|or|with|is|this|le|la|les|une?|des?|et|pour)(?:\s|$)|[a-z][.:]$/
const RE_QUOTED = /"[^"]*"|'[^']*'/g

/** Whether the text after a `#` is a command of root's, and not a comment. */
function isRootCommand(text: string, nextLine = ''): boolean {
  if (RE_PROSE.test(text.replace(RE_QUOTED, '_'))) return false
  if (RE_KNOWN_COMMAND.test(text)) return true

  const isAboveCommand = RE_KNOWN_COMMAND.test(nextLine) || nextLine.startsWith('$ ')
  return RE_COMMAND_NAME.test(text) && !isAboveCommand
}

/** Reads a prompt that can't be mistaken for a comment or a quotation. */
export function readDistinctPrompt(line: string): Prompt | undefined {
  for (const [pattern, continuation] of INTERPRETERS) {
    const text = pattern.exec(line)?.[0]
    if (text) return { text, continuation }
  }

  const windows = RE_WINDOWS_PROMPT.exec(line)?.[0]
  if (windows) return { text: windows, isWindows: true }

  // The space lets a last prompt without a command match.
  const long = RE_LONG_PROMPT.exec(`${line} `)?.[0]
  const text = long ? `${long} ` : RE_SHELL_PROMPT.exec(line)?.[0]
  return text ? { text } : undefined
}

export function readPrompt(lines: string[], index: number, { sign }: Pick<Session, 'sign'>): Prompt | undefined {
  const line = lines[index]!
  const distinct = readDistinctPrompt(line)
  if (distinct || line[0] !== sign) return distinct

  const text = RE_SIGN.exec(line)?.[0]
  if (!text || (sign === '#' && !isRootCommand(line.slice(text.length), lines[index + 1]))) return undefined
  return { text, continuation: sign === '>' && RE_MORE.test(lines[index + 1] ?? '') ? RE_MORE : undefined }
}

/** In a script, `# command` is commented out, unless the block has nothing else. */
function findScriptSession(lines: string[], first: number): Session | undefined {
  const line = lines.findIndex(text => text.trim() && !text.startsWith('#'))
  if (line < 0) return RE_KNOWN_COMMAND.test(lines[first]!.slice('# '.length)) ? { line: first, sign: '#' } : undefined

  const session = { line, sign: lines[line]![0] }
  return !RE_EMPTY_REDIRECTION.test(lines[line]!) && readPrompt(lines, line, session) ? session : undefined
}

/** A block in a session's language may start with comments, or with the output of an earlier command. */
function findConsoleSession(lines: string[], first: number): Session | undefined {
  const script = findScriptSession(lines, first)
  const line = lines.findIndex((_, index) => readPrompt(lines, index, { sign: '#' }))
  if (line < 0 || (script && script.line <= line)) return script
  if (!lines[line]!.startsWith('#')) return { line }

  // Commands without prompts are a script, in spite of the block's language.
  const isScript = lines.some(text => RE_KNOWN_COMMAND.test(text) && !RE_PROSE.test(text) && !/: | {2}/.test(text))
  const isKnown = RE_KNOWN_COMMAND.test(lines[line]!.slice('# '.length))
  if (script && !isKnown) return script
  return isScript && (!isKnown || RE_KNOWN_COMMAND.test(lines[line + 1] ?? '')) ? undefined : { line, sign: '#' }
}

/** Returns undefined if the lines aren't a session. */
export function findFirstCommand(lines: string[], language: string): Session | undefined {
  const first = lines.findIndex(line => line.trim())
  if (first < 0) return undefined
  if (SESSION_LANGUAGES.has(language)) return findConsoleSession(lines, first)
  if (SHELL_LANGUAGES.has(language)) return findScriptSession(lines, first)

  // Other code is a session only if it starts as one, such as a command above the YAML that it prints.
  const sign = lines[first]![0]
  const prompt = readPrompt(lines, first, { sign })
  if (!prompt || sign === '#') return undefined

  const command = lines[first]!.slice(prompt.text.length)
  const isCertain = prompt.isWindows || INTERPRETERS.some(([pattern]) => pattern.test(prompt.text))
  const isPlainSession = PLAIN_LANGUAGES.has(language) && !RE_SIGN.test(prompt.text) && RE_COMMAND_NAME.test(command)
  const isShell = RE_KNOWN_COMMAND.test(command) && (PLAIN_LANGUAGES.has(language) || !RE_SIGN.test(prompt.text))
  const isInterpreter = sign === '>' && ANGLE_LANGUAGES.has(language)
  return isCertain || isPlainSession || isShell || isInterpreter ? { line: first, sign } : undefined
}

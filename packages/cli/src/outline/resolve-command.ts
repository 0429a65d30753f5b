import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import process from 'node:process'
import { quoteArgument } from '../format-shell-command.ts'

/** An operator, or a word with its quotes. A backslash escapes only in a POSIX shell. */
const RE_POSIX_TOKEN = /[|&;()<>\n]+|(?:"(?:[^"\\]|\\.)*"|'[^']*'|\\.|[^\s|&;()<>"'\\])+/g
const RE_WINDOWS_TOKEN = /[|&()<>\n]+|(?:"[^"]*"|[^\s|&()<>"])+/g
/** What can precede a program: nothing, a control operator or a variable. */
const RE_BEFORE_PROGRAM = /^$|[|&;(\n]$|^\w+=/
const RE_EXPLICIT_PATH = /^\.\.?[\\/]/
const RE_SCRIPT = /\.(?:[cm]?[jt]s|py|rb|pl|php|jar|(?:ba|z)?sh|ps1|cmd|bat|exe)$/i
const WINDOWS_EXTENSIONS = ['', '.exe', '.cmd', '.bat']

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    // A long argument, such as a system prompt, isn't even a valid path.
    return false
  }
}

/** Makes the paths of programs, scripts and `./files` absolute, so that a command can run in another folder. */
export function resolveCommand(command: string, folder: string, platform: string = process.platform): string {
  const isWindows = platform === 'win32'
  let previous = ''

  return command.replace(isWindows ? RE_WINDOWS_TOKEN : RE_POSIX_TOKEN, token => {
    const isProgram = RE_BEFORE_PROGRAM.test(previous)
    const isOutput = previous.includes('>')
    previous = token

    const word = isWindows ? token.replaceAll('"', '') : token.replace(/"([^"]*)"|'([^']*)'|\\(.)/g, '$1$2$3')
    const isPath = RE_EXPLICIT_PATH.test(word) || RE_SCRIPT.test(word) || (isProgram && /[\\/]/.test(word))
    const path = resolve(folder, word)
    const extensions = isWindows && isProgram ? WINDOWS_EXTENSIONS : ['']
    if (isOutput || !isPath || !extensions.some(extension => isFile(path + extension))) return token

    return isWindows ? `"${path}"` : quoteArgument(path, platform)
  })
}

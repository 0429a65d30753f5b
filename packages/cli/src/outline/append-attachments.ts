import process from 'node:process'
import { quoteArgument } from '../format-shell-command.ts'

const PLACEHOLDER = '{}'
/** A quoted string, an escaped character or a bare placeholder. */
const RE_POSIX_PART = /"(?:[^"\\]|\\.)*"|'[^']*'|\\.|\{\}/gs
const RE_WINDOWS_PART = /"[^"]*"|\^.|\{\}/gs

function fillPosixTemplate(template: string, path: string): string {
  return template.replace(RE_POSIX_PART, part => {
    // The user's quotes are closed around the path, which has its own.
    const quote = part === PLACEHOLDER ? '' : part.charAt(0)
    return part.replaceAll(PLACEHOLDER, () => quote + quoteArgument(path, 'linux') + quote)
  })
}

function fillWindowsTemplate(template: string, path: string): string {
  // cmd.exe expands variables even in quotes, where a caret doesn't escape.
  const escaped = path.replaceAll('%', '"^%"')
  return template.replace(RE_WINDOWS_PART, part =>
    part === PLACEHOLDER ? `"${escaped}"` : part.replaceAll(PLACEHOLDER, () => escaped),
  )
}

/** Appends a template to a shell command once for each path. The path replaces `{}`, or else follows the template. */
export function appendAttachments(
  command: string,
  template: string,
  paths: string[],
  platform: string = process.platform,
): string {
  const fillTemplate = platform === 'win32' ? fillWindowsTemplate : fillPosixTemplate
  const complete = template.includes(PLACEHOLDER) ? template.trim() : `${template.trim()} ${PLACEHOLDER}`

  return [command.trimEnd(), ...paths.map(path => fillTemplate(complete, path))].join(' ')
}

/** The `s`, `p`, `d` and `q` commands of sed, with addresses and ranges. */
import type { UtilityContext } from './helpers.ts'
import { getParentPath, refuseRemoval, refuseWrite } from '../read-only.ts'
import { expandEscapes, joinLines, readInput, splitLines } from './helpers.ts'
import { defineUtility, UnmodelledArgumentsError } from './options.ts'
import { compilePosixRegex } from './regex.ts'

interface SedCommand {
  from?: string
  to?: string
  name: string
  substitution?: { regex: RegExp; replacement: string; prints: boolean }
  /** Whether its range has begun and not ended. */
  isInRange?: boolean
}

const ADDRESS = String.raw`\d+|\$|/(?:\\.|[^/\\])+/`
const OPERAND = String.raw`((?:\\.|(?!\4)[^\\])*)\4`
const RE_COMMAND = new RegExp(
  String.raw`\s*(?:(${ADDRESS})(?:,(${ADDRESS}))?\s*)?([pdq]|s([^\w\s\\])${OPERAND}${OPERAND}([gip]*))\s*(?:;|$)`,
  'gy',
)

function parseSedScript(script: string, isExtended: boolean): SedCommand[] {
  const matches = [...script.matchAll(RE_COMMAND)]
  if (matches.map(([text]) => text).join('') !== script) throw new UnmodelledArgumentsError()
  return matches.map(([, from, to, name = '', delimiter, pattern = '', text = '', flags = '']) => {
    if (!delimiter) return { from, to, name }
    const replacement = text.replaceAll(/\\(.)|[&$]/g, (whole, escaped?: string) => {
      if (escaped === undefined || escaped === '$') return whole === '&' ? '$&' : '$$'
      if (/\d/.test(escaped)) return `$${escaped}`
      return /[nt]/.test(escaped) ? expandEscapes(whole) : escaped
    })
    const regex = compilePosixRegex(pattern, isExtended, flags.replace('p', ''))
    return { from, to, name, substitution: { regex, replacement, prints: flags.includes('p') } }
  })
}

function editLines(lines: readonly string[], script: string, isExtended: boolean, isQuiet: boolean): string[] {
  const commands = parseSedScript(script, isExtended)
  const output: string[] = []
  for (const [index, original] of lines.entries()) {
    let line = original
    let ending: string | undefined
    const isAt = (address: string) =>
      address.startsWith('/')
        ? compilePosixRegex(address.slice(1, -1), isExtended).test(line)
        : index + 1 === (address === '$' ? lines.length : Number(address))
    for (const command of commands) {
      const { from, to, name, substitution, isInRange } = command
      if (from && !isInRange && !isAt(from)) continue
      if (to) command.isInRange = /^\d/.test(to) ? index + 1 < Number(to) : !(isInRange && isAt(to))
      if (name === 'd' || name === 'q') {
        ending = name
        break
      }
      const prints = !substitution || (substitution.prints && line.search(substitution.regex) >= 0)
      line = substitution ? line.replace(substitution.regex, substitution.replacement) : line
      if (prints) output.push(line)
    }
    if (!isQuiet && ending !== 'd') output.push(line)
    if (ending === 'q') break
  }
  return output
}

/** `-i` writes a temporary file beside the original, and renames it. Its suffix is random in the real sed. */
function refuseInPlaceEdit(name: string, context: UtilityContext): boolean {
  const folder = getParentPath(context.machine.resolvePath(name))
  return (
    refuseWrite(context, folder, `sed: can't create temp file '${name}XXXXXX'`) ||
    refuseRemoval(context, name, `sed: can't move '${name}XXXXXX' to '${name}'`)
  )
}

export const runSed = defineUtility('sed', 'Einre:', ({ has, getAll, operands }, context) => {
  const script = (has('e') ? getAll('e') : operands.splice(0, 1)).join(';')
  let exitCode = 0
  for (const files of has('i') ? operands.map(file => [file]) : [operands]) {
    const { text, code } = readInput('sed', files, context)
    const edited = joinLines(editLines(splitLines(text), script, has('E') || has('r'), has('n')))
    exitCode ||= code
    if (!has('i')) context.io.out(edited)
    else if (!code && refuseInPlaceEdit(files[0]!, context)) return 1
    else if (text) context.machine.write(context.machine.resolvePath(files[0]!), edited)
  }
  return exitCode
})

/** Commands for the user to paste: for PowerShell on Windows, otherwise for a POSIX shell. */
import process from 'node:process'

/** PowerShell also ends a string at a typographic quote. Doubling escapes either kind. */
function quoteForPowerShell(value: string): string {
  return `'${value.replace(/['\u2018-\u201B]/g, '$&$&')}'`
}

/** Quotes an argument if the shell would change it. PowerShell drops a bare `--`. */
export function quoteArgument(value: string, platform: string = process.platform): string {
  if (platform === 'win32') return /^[\w.][\w./\\:-]*$/.test(value) ? value : quoteForPowerShell(value)
  return /^[\w./-]+$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`
}

export function formatSetVariable(name: string, value: string, platform: string = process.platform): string {
  return platform === 'win32'
    ? `$env:${name} = ${quoteForPowerShell(value)}`
    : `export ${name}=${quoteArgument(value, platform)}`
}

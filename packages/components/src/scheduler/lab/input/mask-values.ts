/** Hides the values of `--env` and `--from-literal`, which are often passwords. */
import { RE_WORD } from '../../../commands/describe-command.ts'

const MASK = '***'
/** The shell removes these before kubectl sees a word. */
const RE_QUOTING = /["'\\]/g
const RE_FLAG = /^(?:--env|--from[-_]literal|-e)=?/
const RE_NAME = /^[\w.-]+=(?!=*$)/
const RE_QUOTED_ARGUMENT = /(?<=invalid env: |unknown shorthand flag: 'e' in -e).+|(?<=unknown flag: --env)\S+/s

export function maskValues(line: string): string {
  let isValueNext = false
  let isContainerArgument = false

  const maskWord = (word: string) => {
    const plain = word.replace(RE_QUOTING, '')
    const [flag = ''] = isValueNext ? [] : (RE_FLAG.exec(plain) ?? [])
    isContainerArgument ||= plain === '--'
    // A container's own `-e`, as in `sh -ec`, isn't kubectl's.
    const isFlag = flag.startsWith('--') || (flag !== '' && !isContainerArgument)
    if (!isFlag && !isValueNext) return word

    const argument = plain.slice(flag.length)
    isValueNext = isFlag && argument === ''
    return isValueNext ? word : flag + (RE_NAME.exec(argument)?.[0] ?? '') + MASK
  }

  return line.replace(RE_WORD, maskWord)
}

/** kubectl quotes an argument that it can't parse. */
export function maskError(error: string): string {
  return error.replace(RE_QUOTED_ARGUMENT, MASK)
}

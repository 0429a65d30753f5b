/** A line as a shell takes it apart. */
import { Complaint } from './complaint.ts'

export interface Line {
  words: string[]
  /** What the command reads from its standard input: the lines below it, or between `<<EOF` and `EOF`. */
  input?: string
}

/** The words of one line, without their quotes. @throws {Complaint} for a quote that isn't closed */
export function splitWords(line: string): string[] {
  const words: string[] = []
  let word: string | undefined
  let quote = ''
  for (let index = 0; index < line.length; index++) {
    const char = line[index]!
    if (quote ? char === quote : char === '"' || char === '\'') {
      quote = quote ? '' : char
      word ??= ''
    }
    else if (
      char === '\\'
      && quote !== '\''
      && index + 1 < line.length
      && (!quote || '"\\'.includes(line[index + 1]!))
    ) {
      word = `${word ?? ''}${line[++index]}`
    }
    else if (!quote && /\s/.test(char)) {
      if (word !== undefined)
        words.push(word)
      word = undefined
    }
    else {
      word = `${word ?? ''}${char}`
    }
  }
  if (quote)
    throw new Complaint(`a ${quote} is not closed`)
  return word === undefined ? words : [...words, word]
}

/**
 * What somebody typed or pasted: the command, and below it what it is to read.
 * `cat <<EOF | kubectl …` is understood too.
 */
export function readLine(text: string): Line {
  const [first = '', ...below] = text.trim().replaceAll(/\\\n\s*/g, '').split('\n')
  const mark = /<<-?\s*(['"]?)(\w+)\1/.exec(first)
  const end = mark ? below.indexOf(mark[2]!) : -1
  const rest = (end < 0 ? below : below.slice(0, end)).join('\n')
  const command = (mark ? first.replace(mark[0], '') : first).replace(/^\s*cat\s*\|/, '').replace(/^\s*\$\s+/, '')
  const words = splitWords(command)
  return {
    words: words[0] === 'kubectl' || words[0] === 'k' ? words.slice(1) : words,
    ...(rest.trim() && { input: `${rest}\n` }),
  }
}

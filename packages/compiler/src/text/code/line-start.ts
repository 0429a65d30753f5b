/** What the compiler and the highlighter agree on about the start of a line of code. */

/** Tells the highlighter that each line of a fence starts with `+`, `-` or a space, and then a space. */
export const DIFF_FLAG = 'podium-diff'

/** Returns the indent, in columns, for the continuation rows of a wrapped code line. */
export function getHangingIndent(line: string): number {
  const indent = /^\s*/.exec(line)![0].replaceAll('\t', '  ').length
  return Math.min(indent + 2, 20)
}

const ENVIRONMENT = String.raw`(?:\([\w.-]+\) ?)`
const HOST_PROMPT = String.raw`(?:[\w.-]+@[\w.-]+(?:[: ]\S+)? ?|\[[\w.-]+@[^\]\n]+\])[$#%]`
const FOLDER_PROMPT = String.raw`(?:~\S* |[a-z~/][\w.:~/-]*)\$|(?:PS )?[a-z]:\\[^>\n]*>`

/** A shell prompt with more than its sign, such as `(env)$`, `ann@host:~$` or `C:\site>`. */
export const RE_LONG_PROMPT: RegExp = new RegExp(
  `^(?:${ENVIRONMENT}*(?:${HOST_PROMPT}|${FOLDER_PROMPT})|${ENVIRONMENT}+[$#%>])(?= )`,
  'i',
)

/** The options that can't ask for less of a file, by their normalized names. Any other may, so its file isn't published. */
import type { NodeOption } from '../../model/mdast.ts'
import { normalizeOptionName } from '../../model/node-options.ts'
import { getLanguageDisplayName } from '../../text/code/resolve-language.ts'
import { hidingWords } from '../../text/word-lists/privacy.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'
import { parseOptions } from '../code/parse-fence-options.ts'

const WITH_ANY_VALUE = [
  // Titles and languages.
  'title|filename|caption|lstcap|lstlabel|codesummary|description|icon|lang|language|codelang|syntax|as|encoding',
  // Line numbers and marks.
  '(?:show|no|code)?linenumbers|linenos|linenums|numberlines|startlinenumber|linenostart|linenomatch|startfrom',
  'highlight|hl|hllines|emphasizelines|mark|marklines|focus|dataline|ins|del|add',
  // Style, buttons and folding.
  'class|classname|classsource|classoutput|style|theme|frame|(?:no|word)?wrap|(?:max)?height|width|(?:no|code)?copy',
  'codeoverflow|codefold|collapse|collapsestyle|(?:line)?anchors(?:linenos)?|anchorlinenos|at|finally|download',
  'indent|dedent|unindent|tabwidth|prepend|append|headingoffset|leveloffset|rewriterelativeurls',
  // How a tool runs the code, and prints its results.
  'eval|output|results|warning|message|error|cache|comment|tidy|purl|dpi|(?:fig|out)(?:width|height|align|show|keep|asp|pos|path)',
  String.raw`figcap|figalt|outputlocation|codeannotations|editoroptions|cmd|interactive|edition\d+`,
]
/** With another value, these can select: `lines=1-4`, or knitr's `echo=1`. */
const SWITCHES = [
  'lines|code|codeblock|markdown|markdownify|raw|safe|force|diff|twoslash|monaco(?:run|write)?|autorun|live|noinline|comments|expandable',
  'run|norun|ignore|shouldpanic|compilefail|editable|noplayground|preserveindent|preserveincluderindent|trailingnewlines',
  // Jinja's `ignore missing with context`.
  'missing|with|without|context|only',
]
const RE_WITH_ANY_VALUE = new RegExp(`^(?:${WITH_ANY_VALUE.join('|')})$`)
const RE_SWITCH = new RegExp(
  `^(?:(?:${SWITCHES.join('|')})=(?:true|false)?|(?:echo|include)=(?:true|t|yes|fenced))$`,
  'i',
)
/** A class, or Hugo's `.`. */
const RE_CLASS = /^\.(?:[a-z][\w-]*)?$/i
const RE_HIDING_CLASS = new RegExp(`[. ]${buildWordPattern(hidingWords)}(?![\\w-])`, 'i')
/** On a fence, the text that Expressive Code or Rehype Pretty Code marks. Elsewhere, a pattern selects. */
const RE_PATTERN = /^(["'/]).*\1$/

function isLanguage(name: string): boolean {
  return /^[\w+#-]+$/.test(name) && (name === 'text' || getLanguageDisplayName(name) !== undefined)
}

export function isCosmeticOption({ name, value }: NodeOption, isOnFence: boolean): boolean {
  if (RE_PATTERN.test(name)) return isOnFence
  if (/^(?:\.|class)/.test(name) && RE_HIDING_CLASS.test(`${name} ${value}`)) return false
  // Hugo has the options of its highlighter in one string.
  if (name === 'options') return parseOptions(value).every(option => isCosmeticOption(option, false))
  if (value === '' && (RE_CLASS.test(name) || isLanguage(name))) return true

  const normalized = normalizeOptionName(name)
  return RE_WITH_ANY_VALUE.test(normalized) || RE_SWITCH.test(`${normalized}=${value}`)
}

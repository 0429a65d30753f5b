/**
 * An allowlist of the Mermaid syntax that survives restyling. A diagram with any other line keeps Mermaid's own shapes,
 * labels and colours, so unknown and future syntax is safe by default.
 */

const ID = String.raw`[\p{L}\p{N}_]+(?:[-.][\p{L}\p{N}_]+)*`
const DIRECTION = '(?:TB|TD|BT|LR|RL)'
const CLASS_SUFFIX = String.raw`(?::::[\w-]+)?`
const CLASS_STATEMENT = String.raw`class [^ ]+(?: ?, [^ ]+)* [\w-]+`
/** Links are not part of the drawing. */
const LINK = `(?:click|link|callback) ${ID} .+`

const anyOf = (...patterns: string[]): RegExp => new RegExp(`^(?:${patterns.join('|')})$`, 'u')

/** Entities, formulas, icons, Markdown, escapes and `@{ }` metadata. */
const RE_MARKUP = /[&#]\w+;|\$\$|\bfa[a-z]?:fa-|[`\\]|@\{|\*\*|__|(?<!\w)([*_])[^\s*_\]][^*_]*\1(?!\w)/
const RE_HTML_TAG = /<\/?[a-z][\w-]*(?:\s[^<>]*)?\/?>/i
const RE_LINE_BREAK = /<br ?\/?>/g
const RE_IGNORED = /^(?:%%(?!\{).*|acc(?:Title|Descr) ?:.*)?$/

const LABEL = String.raw`(?:"[^"<>]*"|[^"<>()[\]{}|/][^"<>()[\]{}|]*)`
const SHAPES = ['[ ]', '( )', '([ ])', '(( ))', '[( )]', '[[ ]]', '{ }', '{{ }}', '> ]', '[/ /]'].map(brackets =>
  brackets.replace(/[()[\]{}]/g, String.raw`\$&`).replace(' ', LABEL),
)
const NODE = `${ID}(?:${SHAPES.join('|')})?${CLASS_SUFFIX}`
const PIPED_TEXT = String.raw`\|(?:"[^"<>]*"|[^"<>|]+)\|`
/** `-- text -->`. The text takes the extra dashes of a long arrow. */
const INLINE_TEXT_ARROW = String.raw`(?:--|==|-\.)(?: ?"[^"<>]*"[ .=-]*?|[^"<>|]+?)(?:(?:--|==)[>xo]|\.-[>xo]?|(?:---|===)(?![-=>]))`
const ARROW = String.raw`(?:-{2,}[->xo]|={2,}[=>xo]|-?\.+-[>xo]?|~{3,})`
const RE_NODE = new RegExp(` ?${NODE}`, 'uy')
const RE_CONNECTOR = new RegExp(String.raw` ?(?:&|;|[<xo]?(?:${ARROW}(?: ?${PIPED_TEXT})?|${INLINE_TEXT_ARROW}))`, 'uy')
const RE_FLOWCHART_STATEMENT = anyOf(
  `subgraph (?:${ID} ?\\[${LABEL}\\]|${LABEL})`,
  'end',
  `direction ${DIRECTION}`,
  CLASS_STATEMENT,
  LINK,
)

/** Scans nodes and connectors alternately, since one pattern for a whole chain would backtrack exponentially. */
function isFlowchartChain(line: string): boolean {
  let position = 0
  for (let i = 0; position < line.length; i++) {
    const pattern = i % 2 === 0 ? RE_NODE : RE_CONNECTOR
    pattern.lastIndex = position
    if (!pattern.test(line)) return false
    position = pattern.lastIndex
  }
  return true
}

/** Matches the ending of every CSS colour name. A false match only costs the restyling. */
const COLOUR_ENDINGS =
  `red green blue gr[ae]y white black yellow orange purple pink brown violet cyan magenta aqua marine
  azure beige bisque almond wood chartreuse chocolate coral silk crimson rod khaki orchid salmon turquoise brick fuchsia
  gainsboro gold dew indigo ivory lavender blush chiffon lime linen maroon cream rose moccasin navy lace olive drab whip
  puff peru plum shell sienna silver snow tan teal thistle tomato wheat smoke currentcolor`
    .split(/\s+/)
    .join('|')
const RE_COLOURED_BOX = new RegExp(String.raw`^box (?:\w*(?:${COLOUR_ENDINGS})\b|\w+ ?\(|#)`, 'i')

const PARTICIPANT = String.raw`[\p{L}\p{N}_](?:[\p{L}\p{N}_. ]|-(?![->x)]))*`
const SEQUENCE_TEXT = '(?! ?(?:no)?wrap:)[^;]*'
const RE_SEQUENCE_STATEMENT = anyOf(
  `(?:participant|actor) ${PARTICIPANT}(?: as ${SEQUENCE_TEXT})?`,
  String.raw`${PARTICIPANT}(?:--?(?:>>?|x|\))|<<--?>>) ?[+-]? ?${PARTICIPANT}:${SEQUENCE_TEXT}`,
  `[Nn]ote (?:left of|right of|over) ${PARTICIPANT}(?:, ?${PARTICIPANT})?:${SEQUENCE_TEXT}`,
  `(?:loop|alt|else|opt|par|and|critical|option|break|box)(?: ${SEQUENCE_TEXT})?`,
  `(?:de)?activate ${PARTICIPANT}`,
  String.raw`autonumber(?: \d+){0,2}`,
  'end',
)

const STATE = String.raw`(?:\[\*\]|[\p{L}\p{N}_]+)${CLASS_SUFFIX}`
const RE_STATE_STATEMENT = anyOf(
  `${STATE}(?: ?--> ?${STATE})?(?: ?:(?!:)[^<>]*)?`,
  String.raw`state (?:"[^"<>]+" as )?${STATE}(?: ?\{| <<(?:choice|fork|join)>>)?`,
  `note (?:left|right) of ${STATE}(?: ?:[^<>]+)?`,
  `direction ${DIRECTION}`,
  String.raw`\}|--|end note`,
  CLASS_STATEMENT,
)

/** A cell or an arrow of a block diagram. */
const RE_BLOCK_PART = new RegExp(
  String.raw` ?(?:(?:block:)?[\p{L}\p{N}_]+(?:${SHAPES.join('|')})?(?::\d+)?|[<xo]?(?:(?:--|==|-\.) ?"[^"<>]*" ?)?${ARROW})`,
  'guy',
)

/** Marks a member as static or abstract. */
const RE_CLASSIFIER = /[$*]$|\)[$*]/
const CLASS_NAME = String.raw`${ID}(?:~\w+~)?`
const CARDINALITY = '(?: ?"[^"<>]*")? ?'
const RE_CLASS_STATEMENT = anyOf(
  String.raw`class ${CLASS_NAME}(?:\["[^"<>]*"\])?(?: ?\{(?:[^{}<>]*\})?)?`,
  String.raw`${CLASS_NAME}${CARDINALITY}(?:<\|?|[*o])?(?:--|\.\.)(?:\|?>|[*o])?${CARDINALITY}${CLASS_NAME}(?: ?:[^<>]*)?`,
  `${CLASS_NAME} ?:(?!:)[^<>]*`,
  String.raw`<<\w+>> ${ID}`,
  `note (?:for ${ID} )?"[^"<>]*"`,
  String.raw`namespace \w+ ?\{|\}`,
  `direction ${DIRECTION}`,
  LINK,
)

const ENTITY = `(?:${ID}|"[^"<>]+")`
const RE_ENTITY_STATEMENT = anyOf(
  String.raw`${ENTITY} ?[|}][|o](?:--|\.\.)[|o][|{] ?${ENTITY} ?:[^<>]+`,
  String.raw`${ENTITY}(?:\[${LABEL}\])?(?: ?\{)?`,
  String.raw`\}`,
  `direction ${DIRECTION}`,
)

const RE_REQUIREMENT_STATEMENT = anyOf(
  String.raw`(?:\w*[rR]equirement|designConstraint|element) ${ID} ?\{|\}`,
  String.raw`${ID} (?:- \w+ ->|<- \w+ -) ${ID}`,
  `direction ${DIRECTION}`,
)

interface Grammar {
  header: RegExp
  isStatement: (line: string) => boolean
  /** Opens a block of free text, such as a class's members. */
  blockStart?: RegExp
  /** Rules out a line, also inside a block. */
  exception?: RegExp
}

const GRAMMARS: Grammar[] = [
  {
    header: new RegExp(`^(?:flowchart|graph)(?:-elk)? ${DIRECTION}(?:; ?|$)`),
    isStatement: line => RE_FLOWCHART_STATEMENT.test(line) || isFlowchartChain(line),
  },
  { header: /^sequenceDiagram$/, isStatement: line => RE_SEQUENCE_STATEMENT.test(line), exception: RE_COLOURED_BOX },
  { header: /^stateDiagram(?:-v2)?$/, isStatement: line => RE_STATE_STATEMENT.test(line), blockStart: /^note [^:]*$/ },
  {
    header: /^classDiagram(?:-v2)?$/,
    isStatement: line => RE_CLASS_STATEMENT.test(line),
    blockStart: /^class .*\{$/,
    exception: RE_CLASSIFIER,
  },
  {
    header: /^block(?:-beta)?(?: |$)/,
    isStatement: line => anyOf(CLASS_STATEMENT).test(line) || line.replace(RE_BLOCK_PART, '') === '',
    exception: /^(?:style|classDef|linkStyle) |~~~/,
  },
  { header: /^erDiagram$/, isStatement: line => RE_ENTITY_STATEMENT.test(line), blockStart: /\{$/ },
  { header: /^requirementDiagram$/, isStatement: line => RE_REQUIREMENT_STATEMENT.test(line), blockStart: /\{$/ },
]

/** Keeps the time for matching a line bounded. */
const MAX_LINE_LENGTH = 1000

/** Returns the zero-based number of the first line that is not on the allowlist, or undefined if there is none. */
export function findUnrecognisedLine(code: string): number | undefined {
  let grammar: Grammar | undefined
  let isInBlock = false
  for (const [index, original] of code.split('\n').entries()) {
    let line = original.trim().replace(/\s+/g, ' ')
    if (RE_IGNORED.test(line)) continue
    line = line.replace(RE_LINE_BREAK, ' ')
    if (line.length > MAX_LINE_LENGTH || RE_MARKUP.test(line) || RE_HTML_TAG.test(line.replace(/<<\w+>>/, '')))
      return index
    if (!grammar) {
      grammar = GRAMMARS.find(({ header }) => header.test(line))
      if (!grammar) return index
      line = line.replace(grammar.header, '')
    }
    line = line.replace(/ ?;$/, '').trim()
    if (grammar.exception?.test(line)) return index
    if (isInBlock && !/^(?:\}|end note)$/.test(line)) {
      if (/[<>{}]/.test(line.replace(/^<<\w+>>$/, ''))) return index
    } else if (line === '' || grammar.isStatement(line)) {
      isInBlock = grammar.blockStart?.test(line) ?? false
    } else {
      return index
    }
  }
  return undefined
}

/** Generates plain Markdown that talks about code, and so is full of the punctuation that other tools use as markup. */
import * as fc from 'fast-check'

/** Each becomes a word of its own, so that a lost piece can't be mistaken for a later one. */
const WORD = '\u0001'

/** `W` is a word. */
const CODE_TALK = String.raw`
  W[[W]] W[[W/W]] [[W]] [[1]] [[1,2],[3,4]] W[W] [W] [W][W] [W]: [] [[ ]] [caption] [TOC] [x] [^W] [^0-9] [:alpha:] [[:digit:]]
  {W} {W,W} {{W}} {1..9} {} {{ }} {:W} {W=1} {.W} {W:W} {#W} {%W%} {/*,/W/*/} {+W+} {-W-} {=W} {!W!} {@W} {$W}
  ^ ^W W^2 2^W W^W^W ^W^ ^[W] ^[0-9]+ ^^ ^^W^^ ^C HEAD^ HEAD^^ HEAD^{W}
  ~ ~W ~/W ~5 W~W ~= ~> HEAD~2
  : :: ::: W: W:: W::W ::W :W :W: W(:x:) :W[W] :W{W} ::W{W} W:W:W :) := ::1 10:30:45
  + ++ +++ W++ ++W ++W++ C++ += +W+ -- --W W-- -> <- => <= >= == === W==W ==W== =W= != |> <<< >>> --8<--
  @ @W @W/W [@W] [@W;@W] @@ @@W@@ W@W @W[W] @[W] @W(W) (@W)
  $ $W $5 $5.99 5$ $$ $? $@ $# $(W) $1,$2 US$
  % %% %W 50% %W% %s %%W %>% <% %>
  ! !! !!! !W W! ![W] ?> ? ?? ??? ?. W?
  \ \\ \W \n \[W\] \[1\] \(W\) \* \_ \# \$ \{W\} C:\W
  | || W|W |W| \| & && &W &amp; # ## #W #1 * ** W*W *W* **W** _ __ W_W __W__ _W_
  < > <W> W<W> <<W>> ( ) (W) (1) 1) W) a. i. "W" 'W' ' " ... . , ; / // /// /W/ /* */ - --- =
`
  .trim()
  .split(/\s+/)
  .map(token => token.replaceAll('W', WORD))

/** What the tokens can form that only another tool writes. Such an article turns dialects off. */
const OTHER_TOOLS_MARKUP: Record<string, RegExp> = {
  'title block': /^% /,
  'definition': /^.+\n\n?: /m,
  'container': /^(?:> | {4})?::: \S/m,
  'leaf directive': /^::\w+\{/m,
  'attribute list': /^(?:#+ .*|> )?\{\.\w+\}$/m,
  'MkDocs admonition': /^(?:!!!|\?\?\?) .*\n+ {4}/m,
  'MkDocs block': /^\/{3} \w+ \| [\s\S]+^\/{3}$/m,
  'end of a kramdown list': /^[-*:] .+\n\n?\^$/m,
  'line block': /(?:^|\n\n)\| .*\n\| (?!--- \|)/,
  'Docsify tip': /(?:^|\n\n)\?> /,
  'table of contents': /^ *\[TOC\]$/m,
}

const word = fc.constant(WORD)
const punctuation = fc.constantFrom(...CODE_TALK)
const token = fc.oneof(
  { weight: 6, arbitrary: word },
  { weight: 8, arbitrary: punctuation },
  punctuation.map(text => `\`${text}\``),
)

const line = fc
  .tuple(fc.array(token, { minLength: 1, maxLength: 7 }), fc.constantFrom('', '.', ':'))
  .map(([tokens, end]) => tokens.join(' ') + end)

function joinLines(item: fc.Arbitrary<string>, separator = '\n'): fc.Arbitrary<string> {
  return fc.array(item, { minLength: 1, maxLength: 3 }).map(items => items.join(separator))
}

function prefixLines(...prefixes: string[]): fc.Arbitrary<string> {
  return fc.constantFrom(...prefixes).chain(prefix => joinLines(line.map(text => prefix + text)))
}

const row = fc.tuple(line, line).map(cells => `| ${cells.join(' | ')} |`)

const block = fc.oneof(
  { weight: 4, arbitrary: joinLines(line) },
  fc.tuple(fc.constantFrom('#', '##', '###'), line).map(parts => parts.join(' ')),
  prefixLines('- ', '1. '),
  prefixLines('> ', '> - '),
  prefixLines('    '),
  joinLines(line).map(code => `\`\`\`\n${code}\n\`\`\``),
  fc.tuple(row, joinLines(row)).map(([head, body]) => `${head}\n| --- | --- |\n${body}`),
)

/** Counts in letters, because markup often takes names but not digits. */
function formatWord(count: number): string {
  return `w${String(count).replace(/\d/g, digit => 'abcdefghij'[Number(digit)]!)}w`
}

/** Podium's own syntax, where CommonMark can't tell what should be shown. */
const UNCOMPARABLE: Record<string, RegExp> = {
  'start of a comment that is meant to be lost': /^%%$/m,
  'display formula with lines that CommonMark reads as code': /^\$\$[^$]*\n {4}.*\$\$[.:]?$/m,
  'indented text below a comment that crosses a list item':
    /(?:%%[^%]*\n(?:-|1\.) |^(?:-|1\.) [^%\n]*%%[^%\n]*(?=\n))[\s\S]*\n\n {4}/m,
  'indented text below a speaker note with a list item': /^\^ (?:.+\n)+[-+*] [\s\S]*\n\n {4}/m,
}

export const punctuatedArticle: fc.Arbitrary<string> = fc
  .tuple(fc.constantFrom('', '# Title\n\n## Part\n\n'), fc.array(block, { minLength: 1, maxLength: 6 }))
  .map(([opening, blocks]) => {
    let count = 0
    const body = `${opening}${blocks.join('\n\n')}\n`.replaceAll(WORD, () => formatWord(count++))

    const hasMarkup = Object.values(OTHER_TOOLS_MARKUP).some(pattern => pattern.test(body))
    return hasMarkup ? `---\ndialect: gfm\n---\n\n${body}` : body
  })
  .filter(article => !Object.values(UNCOMPARABLE).some(pattern => pattern.test(article)))

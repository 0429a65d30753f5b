import type { Nodes } from 'mdast'
import type { Code, Construct, Extension, State, Tokenizer } from 'micromark-util-types'
import type { Processor } from 'unified'
import { htmlFlow } from 'micromark-core-commonmark'

const TAB = -2
const FILL = -1
const SPACE = 32
const BACKTICK = 96
const LESS_THAN = 60
const TILDE = 126

const isSpace = (code: Code) => code === SPACE || code === TAB || code === FILL
const isEnd = (code: Code) => code === null || code < TAB

/** Whether the next line opens a fence. */
const fenceBelow: Construct = {
  partial: true,
  tokenize(effects, ok, nok) {
    let mark: Code
    let marks = 0
    return start

    function start(code: Code) {
      effects.enter('lineEnding')
      effects.consume(code)
      effects.exit('lineEnding')
      return beforeLine
    }

    function beforeLine(code: Code) {
      if (!isSpace(code) && code !== BACKTICK && code !== TILDE)
        return nok(code)
      effects.enter('data')
      return inMargin(code)
    }

    function inMargin(code: Code): State | undefined {
      if (!isSpace(code)) {
        mark = code
        return code === BACKTICK || code === TILDE ? inMarks(code) : leave(nok, code)
      }
      effects.consume(code)
      return inMargin
    }

    function inMarks(code: Code): State | undefined {
      if (code !== mark)
        return marks < 3 ? leave(nok, code) : beforeInfo(code)
      marks++
      effects.consume(code)
      return inMarks
    }

    // `</td>` behind it: the fence has no line of its own, and closes one that hadn't either.
    function beforeInfo(code: Code): State | undefined {
      if (!isSpace(code))
        return code === LESS_THAN ? leave(nok, code) : inInfo(code)
      effects.consume(code)
      return beforeInfo
    }

    function inInfo(code: Code): State | undefined {
      if (isEnd(code))
        return leave(ok, code)
      if (code === BACKTICK && mark === BACKTICK)
        return leave(nok, code)
      effects.consume(code)
      return inInfo
    }

    function leave(where: State, code: Code) {
      effects.exit('data')
      return where(code)
    }
  },
}

/** Where a block of HTML may end, CommonMark looks for a blank line with this one of its parts. */
const BLANK_LINE = 'tokenizeBlankLineBefore'

const tokenize: Tokenizer = function (effects, ok, nok) {
  const check: typeof effects.check = (construct, isSo, isNot) => {
    const isAtEnd = (construct as Construct).tokenize?.name === BLANK_LINE
    return effects.check(construct, isSo, isAtEnd ? effects.check(fenceBelow, isSo, isNot) : isNot)
  }
  return htmlFlow.tokenize.call(this, { ...effects, check }, ok, nok)
}

const extension: Extension = { flow: { 60: { ...htmlFlow, tokenize } } }

/**
 * A fence below a line of HTML opens code, as if a blank line stood between them.
 * CommonMark counts it as HTML up to the next blank line, and shows the first half of the code as words.
 */
export function codeInHtml(this: Processor): void {
  const data = this.data() as { micromarkExtensions?: Extension[] }
  data.micromarkExtensions = [...data.micromarkExtensions ?? [], extension]
}

const RE_FENCE = /^( *)(`{3,}|~{3,}) *([^\s`~<][^`]*)$/

/**
 * A fence that stands further in than Markdown allows, as tags or lists may lead people to write it, is code in code:
 * its text is what the fence holds. One without a language stays, since somebody may want to show it.
 * @param node of the tree of a text
 * @param text the text itself
 */
export function withoutFences<T extends Nodes>(node: T, text: string): T {
  if ('children' in node)
    return { ...node, children: (node.children as Nodes[]).map(child => withoutFences(child, text)) }
  if (node.type !== 'code' || !/\s/.test(text[node.position?.start.offset ?? text.length] ?? ''))
    return node
  const [first = '', ...lines] = node.value.split('\n')
  const [, margin = '', mark, info = ''] = RE_FENCE.exec(first) ?? []
  if (mark === undefined || lines.pop()?.trim() !== mark)
    return node
  const [lang, ...meta] = info.trim().split(/\s+/)
  return {
    ...node,
    lang,
    meta: meta.join(' ') || null,
    value: lines.map(line => (line.startsWith(margin) ? line.slice(margin.length) : line.trimStart())).join('\n'),
  }
}

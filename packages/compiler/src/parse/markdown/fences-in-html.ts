import type { Code, Construct, Extension, State, Tokenizer } from 'micromark-util-types'
import type { Processor } from 'unified'
import { htmlFlow } from 'micromark-core-commonmark'

const TAB = -2
const VIRTUAL_SPACE = -1
const SPACE = 32
const BACKTICK = 96
const LESS_THAN = 60
const TILDE = 126

const isSpace = (code: Code) => code === SPACE || code === TAB || code === VIRTUAL_SPACE
const isEnd = (code: Code) => code === null || code < TAB

/** Whether the next line opens a fence. */
const fenceBelow: Construct = {
  partial: true,
  tokenize(effects, ok, nok) {
    let marker: Code
    let markerCount = 0
    return start

    function start(code: Code) {
      effects.enter('lineEnding')
      effects.consume(code)
      effects.exit('lineEnding')
      return beforeLine
    }

    function beforeLine(code: Code) {
      if (!isSpace(code) && code !== BACKTICK && code !== TILDE) return nok(code)
      effects.enter('data')
      return inMargin(code)
    }

    function inMargin(code: Code): State | undefined {
      if (!isSpace(code)) {
        marker = code
        return code === BACKTICK || code === TILDE ? inMarks(code) : leave(nok, code)
      }
      effects.consume(code)
      return inMargin
    }

    function inMarks(code: Code): State | undefined {
      if (code !== marker) return markerCount < 3 ? leave(nok, code) : beforeInfo(code)
      markerCount++
      effects.consume(code)
      return inMarks
    }

    // A fence followed by a tag such as `</td>` closes an inline fence instead of opening one.
    function beforeInfo(code: Code): State | undefined {
      if (!isSpace(code)) return code === LESS_THAN ? leave(nok, code) : inInfo(code)
      effects.consume(code)
      return beforeInfo
    }

    function inInfo(code: Code): State | undefined {
      if (isEnd(code)) return leave(ok, code)
      if (code === BACKTICK && marker === BACKTICK) return leave(nok, code)
      effects.consume(code)
      return inInfo
    }

    function leave(where: State, code: Code) {
      effects.exit('data')
      return where(code)
    }
  },
}

/** Name of the micromark tokenizer that checks for a blank line at the end of an HTML block. */
const BLANK_LINE = 'tokenizeBlankLineBefore'

const tokenize: Tokenizer = function (effects, ok, nok) {
  const check: typeof effects.check = (construct, onMatch, onMismatch) => {
    const isAtEnd = (construct as Construct).tokenize?.name === BLANK_LINE
    return effects.check(construct, onMatch, isAtEnd ? effects.check(fenceBelow, onMatch, onMismatch) : onMismatch)
  }
  return htmlFlow.tokenize.call(this, { ...effects, check }, ok, nok)
}

const extension: Extension = { flow: { 60: { ...htmlFlow, tokenize } } }

/**
 * Remark plugin that lets a fence directly below HTML open a code block. CommonMark treats it as HTML up to the next
 * blank line, which shows the first half of the code as text.
 */
export function remarkFencesInHtml(this: Processor): void {
  const data = this.data() as { micromarkExtensions?: Extension[] }
  data.micromarkExtensions = [...(data.micromarkExtensions ?? []), extension]
}

/** What a notebook's author has hidden, in the conventions of the tools that publish or grade notebooks. */
import type { NotebookCell } from './schema.ts'

/** Quarto's and nbdev's cell options. */
const RE_OPTION = /^(?:#|\/\/|--|%%)\s?\|.*\n?/gm
/** A cell's first comments: fastpages, Watson Studio, early Jupyter Book and Otter. */
const RE_FLAG = /^[#/ \t]*[#/][ \t]*@?(hide|hide[_-](?:input|output|cell)|hidden(?:[_ ]cell| test)?|no code)[# \t]*$/i
const RE_HIDING_TAG =
  /^(?:(?:remove|hide|hidden)(?:-cell)?|private|secret|(?:instructor|teacher)(?:-only|-notes?)?|solutions?|hidden-tests?|skip)$/

/** Classic Jupyter's extensions, Kaggle and Deepnote. */
const INPUT_KEYS = ['hide_input', 'hideCode', '_kg_hide-input', 'is_code_hidden', 'deepnote_app_is_code_hidden']
const OUTPUT_KEYS = ['collapsed', 'hideOutput', '_kg_hide-output', 'is_output_hidden', 'deepnote_app_is_output_hidden']
/** The badge that Colab adds when it saves to GitHub, and doesn't show itself. */
const COLAB_BADGE_ID = 'view-in-github'

/** nbgrader's and Otter's delimiters, in a comment of any language. */
const REGION = 'SOLUTION|HIDDEN TESTS|MARK SCHEME|TESTS'
const RE_BEGIN = new RegExp(`^([ \\t]*)([^\\w\\s]{1,9})\\W{0,9}BEGIN (${REGION})(?: NO PROMPT)?\\W*$`)
const RE_END = new RegExp(`^\\W*END (?:${REGION})\\W*$`)
/** Otter's `x = 1 # SOLUTION`, and nbdev's `x = 1 #| hide_line`. */
const RE_HIDDEN_LINE = /#[ \t]?(?:SOLUTION(?: NO PROMPT)?|SEED|\|[ \t]*hide_line)[ \t]*$/
const RE_STUB = /YOUR (?:CODE|ANSWER) HERE/

function getVisibility({ metadata, source, cell_type: type }: NotebookCell, defaults: string) {
  const options = type === 'code' ? (source.match(RE_OPTION) ?? []).join('') : ''
  const inlineTags = [...options.matchAll(/\|\s*(?:tags:(.*(?:\n\W+- .*)*)|(hide\w*))/g)].flatMap(
    ([, list, flag]) => (list ?? flag)?.match(/\w[\w-]*/g) ?? [],
  )
  const flags =
    type === 'code'
      ? source
          .trimStart()
          .split('\n', 3)
          .flatMap(line => RE_FLAG.exec(line)?.[1] ?? [])
      : []
  const tags = [...(metadata.tags ?? []), ...inlineTags, ...flags].map(tag =>
    tag.toLowerCase().replaceAll(/[_ ]/g, '-'),
  )
  const hasTag = (part: string) => tags.includes(`remove-${part}`) || tags.includes(`hide-${part}`)
  const read = (text: string, option: string) =>
    new RegExp(`[|\\n]\\s*${option}:\\s*(\\w+)`, 'i').exec(text)?.[1]?.toLowerCase()
  const isOff = (option: string) => type === 'code' && (read(options, option) ?? read(defaults, option)) === 'false'
  // The first cell of an exercise is its question.
  const isFoldedSolution =
    (metadata.solution === 'hidden' && !metadata.solution_first) ||
    (metadata.solution2 === 'hidden' && !metadata.solution2_first)
  const isHidden =
    metadata.slideshow?.slide_type === 'skip' ||
    metadata.nbsphinx === 'hidden' ||
    metadata.id === COLAB_BADGE_ID ||
    isFoldedSolution ||
    tags.some(tag => RE_HIDING_TAG.test(tag)) ||
    isOff('include')
  const isInputHidden =
    metadata.jupyter?.source_hidden ||
    metadata.cellView === 'form' ||
    /^#\s?@title.*display-mode:\s*"form"/m.test(source) ||
    INPUT_KEYS.some(key => metadata[key] === true) ||
    hasTag('input') ||
    tags.includes('no-code') ||
    isOff('echo')
  const isOutputHidden =
    metadata.jupyter?.outputs_hidden ||
    OUTPUT_KEYS.some(key => metadata[key] === true) ||
    hasTag('output') ||
    isOff('output')
  return {
    showsInput: !isHidden && !isInputHidden,
    showsOutput: !isHidden && !isOutputHidden,
    showsStdout: !hasTag('stdout'),
  }
}

/** Removes solutions and hidden tests, leaving `# …` in code. `isOpen`: Otter's regions span several cells. */
function removeSolutions({ source, cell_type: type, metadata }: NotebookCell, isOpen: boolean) {
  const kept: string[] = []
  let isChanged = isOpen
  for (const line of source.split('\n')) {
    const [begin, indent = '', comment = '', region = ''] = (isOpen ? undefined : RE_BEGIN.exec(line)) ?? []
    // Only Otter's raw cells hide all tests.
    const begins = begin !== undefined && (type === 'raw' || region !== 'TESTS')
    const isHidden = isOpen || begins || (type === 'code' && RE_HIDDEN_LINE.test(line))
    if (!isHidden) kept.push(line)
    else if (begins && type === 'code') kept.push(`${indent}${comment.replace(/^#+/, '#')} …`)
    isChanged ||= isHidden
    isOpen = isOpen ? !RE_END.test(line) : begins
  }
  // Without delimiters, nbgrader treats the whole cell as the solution.
  const isAnswer = metadata.nbgrader?.solution === true && !isChanged && !RE_STUB.test(source)
  const text = isAnswer || kept.every(line => /^\W*…$|^\s*$/.test(line)) ? '' : kept.join('\n')
  return { source: text, isChanged: isChanged || isAnswer, isOpen: isOpen && (type === 'raw' || kept.length === 0) }
}

/** Whether a cell is a speaker note, or has hidden source or output. */
export function isPrivateCell(cell: NotebookCell, defaults: string): boolean {
  if (cell.metadata.id === COLAB_BADGE_ID) return false

  const { showsInput, showsOutput, showsStdout } = getVisibility(cell, defaults)
  const hidesOutput = cell.outputs.length > 0 && !(showsOutput && showsStdout)
  const isNote = cell.metadata.slideshow?.slide_type === 'notes'
  return isNote || !showsInput || hidesOutput || removeSolutions(cell, false).isChanged
}

/**
 * Returns the cells with only their public source and outputs.
 * @param cells the notebook's cells
 * @param defaults YAML with Quarto's `execute` options for all cells
 */
export function removeHiddenContent(cells: NotebookCell[], defaults: string): NotebookCell[] {
  let isOpen = false
  return cells.map(cell => {
    const { showsInput, showsOutput, showsStdout } = getVisibility(cell, defaults)
    const rest = removeSolutions(cell, isOpen)
    isOpen = rest.isOpen
    const source = cell.cell_type === 'code' ? rest.source.replaceAll(RE_OPTION, '') : rest.source
    // A solution's output gives it away.
    const outputs = showsOutput && !rest.isChanged ? cell.outputs : []
    return {
      ...cell,
      source: showsInput ? source : '',
      outputs: outputs.filter(({ name }) => showsStdout || name !== 'stdout'),
    }
  })
}

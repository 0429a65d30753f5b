/** Gives a simulated block its captions and charts in one language. */
import type { Illustration, SceneCommand, SceneScript } from '#compiler'
import type { SceneFrame } from '../scenes/frame.ts'
import type { PlayedBlock, SceneStep } from './play-scene-block.ts'
import { resolveLanguage } from '../../locales/messages.ts'
import { readMessages } from '../../locales/read.ts'
import { createTranslator } from '../../locales/translate.ts'
import { createCharts } from './create-charts.ts'
import { fitsCaption, formatCaption } from './format-caption.ts'
import { formatOutput, MAX_OUTPUT_LINES } from './format-output.ts'

/** `line` counts from the block's opening fence. */
type BlockDiagnostic = NonNullable<Illustration['diagnostics']>[number]

export interface BlockFrames {
  frames: SceneFrame[]
  /** One per frame. Empty where the command's output says it all. */
  captions: string[]
  /** What the scene leaves out, for the notes. */
  simplified?: string
  diagnostics: BlockDiagnostic[]
}

/** A command as one line. A here-document's body is left out. */
export function formatCommand({ text }: SceneCommand): string {
  return text.replace(/^(.*<<-?\s*['"\\]?[\w-].*)\n[\s\S]*/, '$1').replace(/\s*\n\s*/g, ' ')
}

/** A numbered caption applies only while the command has as many clicks as when it was written. */
function findAuthorCaption({ command }: SceneStep, { commands }: SceneScript) {
  const { index = -1, click, total } = command ?? {}
  return commands[index]?.captions?.findLast(
    caption => (caption.click ?? 1) === click && (caption.total ?? total) === total,
  )
}

/** Statements without which a command's last click would be a surprise. */
const RE_CAUSE = /^(?:refused|warning|unschedulable|preempt|taint-evict|toleration|node-lost|probe-unready|released)$/

/** Print has the start, each command's first and last click, the middle of a long one, causes and authors' captions. */
function isPrinted(step: SceneStep, script: SceneScript): boolean {
  const { click = 1, total } = step.command ?? {}
  const hasCause = step.statements.some(({ key }) => RE_CAUSE.test(key))
  const isHalfway = total !== undefined && total >= 5 && click === Math.ceil(total / 2)
  return click === 1 || click === total || isHalfway || hasCause || findAuthorCaption(step, script) !== undefined
}

function findProblems({ steps, labels, unmodelled }: PlayedBlock, script: SceneScript): BlockDiagnostic[] {
  const diagnostics = unmodelled.map(({ line, message, isVisible }): BlockDiagnostic => ({
    line,
    message,
    code: 'scene-not-modelled',
    ...(!isVisible && { isNotice: true }),
  }))
  const [unprompted, ...others] = script.unpromptedLines ?? []
  if (unprompted !== undefined) {
    const subject = others.length > 0 ? `this command and ${others.length} more don't` : "this command doesn't"
    const message = `${subject} run: in a block with a "$" prompt, other lines are output. Start every command with "$ ", or none`
    diagnostics.push({ line: unprompted, message, code: 'scene-prompt-missing' })
  }
  script.commands.forEach(({ line, captions = [] }, index) => {
    const clicks = steps.filter(({ command }) => command?.index === index)
    const output = clicks[0]?.output
    const { isCut, droppedColumns = [] } = output && !output.isError ? formatOutput(output, labels) : {}
    if (isCut) {
      const message = `the output is cut: ${MAX_OUTPUT_LINES} short lines fit. Name one object, or pipe it to grep or head`
      diagnostics.push({ line, message, code: 'scene-text-cut' })
    } else if (droppedColumns.length > 0) {
      const message = `the output is too wide, so the slide leaves out ${droppedColumns.join(', ')}`
      diagnostics.push({ line, message, code: 'scene-text-cut', isNotice: true })
    }
    for (const { line, text, total = clicks.length } of captions) {
      if (total !== clicks.length) {
        const message = `the command now has ${clicks.length} ${clicks.length === 1 ? 'click' : 'clicks'}, not ${total}, so this caption isn't shown. Run "podium scenes FILE" to list them`
        diagnostics.push({ line, message, code: 'scene-clicks-changed', isNotice: true })
      } else if (!fitsCaption(text)) {
        diagnostics.push({ line, message: 'the caption needs more than two lines. Shorten it', code: 'scene-text-cut' })
      }
    }
  })
  return diagnostics
}

export function createFrames(played: PlayedBlock, script: SceneScript, languageTag: string): BlockFrames {
  const language = resolveLanguage(languageTag)
  const translate = createTranslator(language, readMessages(language))
  const charts = createCharts(played, script.commands.map(formatCommand), translate)
  const captions = played.steps.map(
    step => findAuthorCaption(step, script)?.text ?? formatCaption(step.statements, language, translate),
  )
  const simplified = script.visitors && translate({ key: 'scene-block.simplified' })
  const toPhrase = (text: string) => ({ key: 'scene-block.text', params: { text } })
  const frames = played.steps.map((step, index): SceneFrame => ({
    index,
    time: Math.round(step.state.time),
    runs: true,
    ...(isPrinted(step, script) && { isPrinted: true }),
    caption: toPhrase(captions[index] ?? ''),
    ...(simplified && index === played.steps.length - 1 && { simplified: toPhrase(simplified) }),
    chart: charts[index],
  }))
  return { frames, captions, simplified, diagnostics: findProblems(played, script) }
}

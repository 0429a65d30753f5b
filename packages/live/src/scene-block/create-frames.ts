/** Gives a simulated block its captions and charts in one language. */
import type { Translate } from '#client/translate'
import type { Illustration, SceneScript } from '#compiler'
import type { SceneFrame } from '#scenes/frames'
import type { PlayedBlock, SceneStep } from './play-scene-block.ts'
import { readMessages } from '#client/catalogs'
import { resolveLanguage } from '#client/messages'
import { createTranslator, fitsCaption, fitSentences } from '#client/translate'
import { fitsCommand } from '#scenes/charts'
import { selectActor } from '../narrate/find-actor.ts'
import { toCaption } from '../narrate/to-caption.ts'
import { formatOutput, MAX_OUTPUT_LINES } from '../record/format-output.ts'
import { formatCommand } from '../record/public-view.ts'
import { createCharts } from './create-charts.ts'
import { mapLetters } from './pod-labels.ts'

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

/** A numbered caption applies only while the command has as many clicks as when it was written. */
function matchesClickCount(total: number | undefined, command: SceneStep['command']): boolean {
  if (total === undefined || total === command?.total) return true
  // A block in a stored slides.md can count its clicks without the one for a late end.
  return command?.hasLateEnd === true && total === command.total - 1
}

function findAuthorCaption({ command }: SceneStep, { commands }: SceneScript) {
  const { index = -1, click } = command ?? {}
  return commands[index]?.captions?.findLast(
    caption => (caption.click ?? 1) === click && matchesClickCount(caption.total, command),
  )
}

/** Statements without which a command's last click would be a surprise. */
const RE_CAUSE =
  /^(?:refused|warning|unschedulable|preempt|taint-evict|toleration|node-lost|probe-unready|released|autoscal\S*)$/

/** Print has the start, each command's first and last click, the middle of a long one, causes and authors' captions. */
function isPrinted(step: SceneStep, script: SceneScript): boolean {
  const { click = 1, total } = step.command ?? {}
  const hasCause = step.statements.some(({ key }) => RE_CAUSE.test(key))
  const isHalfway = total !== undefined && total >= 5 && click === Math.ceil(total / 2)
  const isResult = matchesClickCount(click, step.command)
  return click === 1 || isResult || isHalfway || hasCause || findAuthorCaption(step, script) !== undefined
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
  script.commands.forEach((written, index) => {
    const { line, captions = [] } = written
    const clicks = steps.filter(({ command }) => command?.index === index)
    const output = clicks[0]?.output
    const formatted = output && formatOutput(output, mapLetters(labels))
    if (clicks.length > 0 && !fitsCommand(formatCommand(written), formatted?.lines.length ?? 0)) {
      const message = 'the command is too long for the slide. Split it, or apply a manifest'
      diagnostics.push({ line, message, code: 'scene-text-cut' })
    }

    const { isCut, droppedColumns = [] } = formatted && !output?.isError ? formatted : {}
    if (isCut && output?.isWarning) {
      const message = "the slide shows only the start of kubectl's warnings"
      diagnostics.push({ line, message, code: 'scene-text-cut', isNotice: true })
    } else if (isCut) {
      const message = `the output is cut: ${MAX_OUTPUT_LINES} short lines fit. Name one object, or pipe it to grep or head`
      diagnostics.push({ line, message, code: 'scene-text-cut' })
    } else if (droppedColumns.length > 0) {
      const message = `the output is too wide, so the slide leaves out ${droppedColumns.join(', ')}`
      diagnostics.push({ line, message, code: 'scene-text-cut', isNotice: true })
    }
    for (const { line, text, click, total } of captions) {
      if (clicks[0]?.command?.hasLateEnd && click === total && total === clicks.length - 1) {
        const message = `the old pods are now gone one click later. If this caption says so, number it ${clicks.length}/${clicks.length}`
        diagnostics.push({ line, message, code: 'scene-clicks-changed', isNotice: true })
      }
      if (!matchesClickCount(total, clicks[0]?.command)) {
        const message = `the command now has ${clicks.length} ${clicks.length === 1 ? 'click' : 'clicks'}, not ${total}, so this caption isn't shown. Run "podium scenes FILE" to list them`
        diagnostics.push({ line, message, code: 'scene-clicks-changed', isNotice: true })
      } else if (!fitsCaption(text)) {
        diagnostics.push({ line, message: 'the caption needs more than two lines. Shorten it', code: 'scene-text-cut' })
      }
    }
  })
  return diagnostics
}

/** The actor depends on the statements that fit. */
function generateCaption({ statements, actor }: SceneStep, translate: Translate): { caption: string; actor?: string } {
  const caption = toCaption(statements)
  const fitted = fitSentences(caption.sentences, translate)

  // A shortened sentence still has its last version.
  const isKept = (index: number) =>
    fitted.some(({ versions }) => versions.at(-1) === caption.sentences[index]!.versions.at(-1))
  const kept = statements.filter((_, index) => isKept(index))

  return { caption: translate({ ...caption, sentences: fitted }), actor: selectActor(kept, actor) }
}

export function createFrames(played: PlayedBlock, script: SceneScript, languageTag: string): BlockFrames {
  const language = resolveLanguage(languageTag)
  const translate = createTranslator(language, readMessages(language))

  const steps = played.steps.map(step => {
    const generated = generateCaption(step, translate)
    const caption = findAuthorCaption(step, script)?.text ?? generated.caption
    return caption === generated.caption ? { ...step, ...generated } : { ...step, caption }
  })
  const captions = steps.map(({ caption }) => caption)
  const charts = createCharts({ ...played, steps }, script.commands.map(formatCommand), translate)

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

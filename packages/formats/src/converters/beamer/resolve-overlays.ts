/** Flattens a frame's slides into one: keeps the text that any of them shows, and removes the rest. */
import type { LatexEdit } from '../edit-latex.ts'
import type { WarningSink } from '../types.ts'
import type { Slides } from './parse-overlay.ts'
import type { Overlay } from './read-overlays.ts'
import type { ScannedLatex, Span } from './scan-latex.ts'
import { editLatex } from '../edit-latex.ts'
import { PAUSE } from './markers.ts'
import { ALL_SLIDES, selectFirst } from './parse-overlay.ts'
import { readOverlays, selectFrameSlides, STYLE_NAMES } from './read-overlays.ts'
import { listGroups, scanLatex } from './scan-latex.ts'

/** Text, and the slides that show it. */
interface Part extends Span {
  slides: Slides
}

/** The commands that do nothing but show or hide their arguments. */
const RE_WRAPPER = /^(?:only|uncover|visible|invisible|onslide|action|mode|alt|temporal)$/
const RE_STRUCTURE = /\\(?:begin|end)\s*\{[^{}]*\}|[{}]/g
/** A font or colour that must end with its group. */
const RE_DECLARATION = /^\s*\\(?:bf|it|em|tt|sc|sl|color|[a-z]{2}(?:series|shape|family))\b/
/** A few words, which replace others within a sentence. */
const RE_PHRASE = /^(?!.*\\(?:begin|item|includegraphics|par|\[|\\)).{1,60}(?<![\p{L}\d][.!?:])$/u

/** Deletes a span, except the braces and environments that start or end outside it. */
function removeSpan({ code }: ScannedLatex, { start, end }: Span): LatexEdit {
  const unpaired: RegExpExecArray[] = []
  for (const match of code.slice(start, end).matchAll(RE_STRUCTURE)) {
    const opening = match[0] === '}' ? '{' : match[0].replace('\\end', '\\begin')
    if (opening !== match[0] && unpaired.at(-1)?.[0] === opening) unpaired.pop()
    else unpaired.push(match)
  }
  return { start, end, text: unpaired.map(([token]) => token).join('') }
}

/** Returns the slides that show each argument of a wrapper. */
function selectBranches(name: string, slides: Slides): Slides[] {
  const others = ALL_SLIDES & ~slides
  const earlier = slides === 0n ? 0n : selectFirst(slides) - 1n

  if (name === 'temporal') return [earlier, slides, others & ~earlier]
  if (name === 'alt') return [slides, others]
  return [name.startsWith('invisible') ? others : slides]
}

/** Only where a command would otherwise run into the next letter, so that words stay whole. */
function separateAt({ code }: ScannedLatex, offset: number): string {
  return /\\[a-z]+$/i.test(code.slice(Math.max(0, offset - 40), offset)) ? ' ' : ''
}

/** Replaces a wrapper with its visible arguments. */
function unwrap(latex: ScannedLatex, { command, end }: Overlay, parts: Part[], prefix: string): LatexEdit[] {
  const edits: LatexEdit[] = []
  let from = command.start
  let text = separateAt(latex, from) + prefix

  for (const part of parts) {
    const inset = RE_DECLARATION.test(latex.code.slice(part.start + 1, part.start + 40)) ? 0 : 1
    edits.push({ start: from, end: part.start + inset, text })
    from = part.end - inset
    text = separateAt(latex, from)
  }
  return [...edits, { start: from, end, text }]
}

/** Of texts that replace each other, a formula keeps the last, because side by side they would be another formula. */
function separateVersions({ source }: ScannedLatex, left: Part, right: Part, isInFormula: boolean): LatexEdit {
  const older = selectFirst(left.slides) < selectFirst(right.slides) ? left : right
  if (isInFormula) return { start: older.start + 1, end: older.end - 1 }

  const arePhrases = [left, right].every(({ start, end }) => RE_PHRASE.test(source.slice(start + 1, end - 1).trim()))
  return { start: left.end - 1, end: left.end - 1, text: arePhrases ? ' / ' : ' ' }
}

/** pandoc reports the command as left out, except in a formula, where it would stay. */
function removeArguments({ command, end }: Overlay): LatexEdit {
  return command.isInFormula ? { start: command.start, end, text: ' ' } : { start: command.end, end, text: '{}' }
}

function isBlank(text: string): boolean {
  return text.replaceAll(/%.*/g, '').trim() === ''
}

/** Removes `<2->` and `[<+->]`. */
function removeSpecifications({ command, args }: Overlay, latex: ScannedLatex): LatexEdit[] {
  return args
    .filter(({ delimiter, value }) => delimiter === '<' || (delimiter === '[' && /^\s*<.*>\s*$/.test(value)))
    .map(({ start, end }) => ({ start, end, text: command.name === 'item' ? separateAt(latex, start) : '' }))
}

export function resolveOverlays(source: string, warnings: WarningSink): string {
  const latex = scanLatex(source)
  const overlays = readOverlays(latex)
  // A macro can be used in any frame.
  const macroSlides = overlays.reduce((slides, { frame }) => slides & (frame?.allowed || ALL_SLIDES), ALL_SLIDES)
  const bodyStart = latex.commands.find(({ name }) => name === 'document')?.start ?? 0

  const edits: LatexEdit[] = []
  const enclosing: Part[] = []
  let hiddenEnd = 0
  let previous: (Part & { commandEnd: number }) | undefined

  function hide(span: Span): void {
    edits.push(removeSpan(latex, span))
    hiddenEnd = span.end
    // The preamble has only settings and definitions.
    if (span.end > bodyStart) warnings.add('hidden-text')
  }

  function resolveWrapper(overlay: Overlay, slides: Slides, available: Slides): void {
    const { command, args, end } = overlay
    const branches = selectBranches(command.name, slides)
    const parts = listGroups(args).map((group, at) => ({ ...group, slides: (branches[at] ?? 0n) & available }))
    const shown = parts.filter(part => part.slides !== 0n)
    if (shown.length === 0) return hide({ start: command.start, end })
    if (shown.length < parts.length) warnings.add('hidden-text')

    const isLater = shown.every(part => (part.slides & selectFirst(available)) === 0n)
    const isAdjacent =
      previous && previous.commandEnd <= command.start && isBlank(source.slice(previous.commandEnd, command.start))
    const versions = isAdjacent && command.name === 'only' ? [previous!, ...shown] : shown
    for (const [at, right] of versions.slice(1).entries()) {
      const left = versions[at]!
      if ((left.slides & right.slides) === 0n) edits.push(separateVersions(latex, left, right, command.isInFormula))
    }

    edits.push(...unwrap(latex, overlay, shown, isLater && !command.isInFormula ? PAUSE : ''))
    enclosing.push(...parts.toReversed())
    previous = command.name === 'only' ? { ...shown[0]!, commandEnd: end } : undefined
  }

  function resolve(overlay: Overlay, available: Slides): void {
    const { command, args, end, isSwitch } = overlay
    const { name, start, type } = command
    const argumentsEnd = args.at(-1)?.end ?? command.end
    const isWrapper = type === 'command' && RE_WRAPPER.test(name) && !isSwitch

    if (STYLE_NAMES.has(name)) return void edits.push(...removeSpecifications(overlay, latex))
    if (isWrapper && listGroups(args).length === 0) return
    if ((name === 'note' && listGroups(args).length > 0) || (isWrapper && overlay.slides === undefined))
      return void edits.push(removeArguments(overlay))
    if (isWrapper) return resolveWrapper(overlay, overlay.slides ?? 0n, available)

    const slides = selectBranches(name, overlay.slides ?? 0n)[0]! & available
    if (slides === 0n) return hide({ start, end })

    const pause = (slides & selectFirst(available)) === 0n && !command.isInFormula ? PAUSE : ''
    if (isSwitch) {
      const modifier = /[*+]/.test(source.charAt(argumentsEnd)) && args.length === 0 ? 1 : 0
      return void edits.push({ start, end: argumentsEnd + modifier, text: separateAt(latex, start) + pause })
    }

    const pauseAt = name === 'item' ? argumentsEnd : start
    edits.push({ start: pauseAt, end: pauseAt, text: pause }, ...removeSpecifications(overlay, latex))
    enclosing.push({ start, end, slides })
  }

  for (const overlay of overlays) {
    const { command, frame } = overlay
    if (command.start < hiddenEnd) continue

    while (enclosing.length > 0 && enclosing.at(-1)!.end <= command.start) enclosing.pop()
    const frameSlides = frame ? selectFrameSlides(frame) : macroSlides || 1n
    const isInside = frame && command.name !== 'frame' && !overlay.isSwitch
    resolve(overlay, frameSlides & ((isInside ? enclosing.at(-1)?.slides : undefined) ?? ALL_SLIDES))
  }
  return editLatex(source, edits)
}

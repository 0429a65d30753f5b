/** Lists the commands that depend on a frame's slides, with the slides that each selects. */
import type { SlideCounter, Slides } from './parse-overlay.ts'
import type { Argument, Command, ScannedLatex } from './scan-latex.ts'
import { ALL_SLIDES, parseOverlay, selectSlides } from './parse-overlay.ts'
import { listGroups } from './scan-latex.ts'

export interface Frame extends SlideCounter {
  end: number
  /** The slides that its own specification allows. */
  allowed: Slides
}

export interface Overlay {
  command: Command
  args: Argument[]
  /** Undefined if a macro decides it. */
  slides: Slides | undefined
  /** Where its effect ends. */
  end: number
  /** It has no argument, and lasts until the next one, like `\pause`. */
  isSwitch: boolean
  /** Undefined outside frames, as in a macro's definition. */
  frame: Frame | undefined
}

/** An open environment. */
interface Scope {
  name: string
  /** From an option such as `[<+->]`. */
  itemSpecification?: string
  item?: Overlay
}

const STYLES = 'alert structure emph textbf textit textsl textrm textsf texttt textsc underline color'.split(' ')
const OTHER_COMMANDS =
  `only uncover visible invisible onslide action mode frame frametitle framesubtitle includegraphics
  footnote section subsection subsubsection label column note`.split(/\s+/)

/** These change the look of their text on some slides, and show it on all. */
export const STYLE_NAMES: ReadonlySet<string> = new Set([...STYLES, 'textcolor', 'alertenv', 'structureenv'])

/** How many arguments in braces a command takes. */
const GROUP_COUNTS = new Map([
  ...[...STYLES, ...OTHER_COMMANDS].map(name => [name, 1] as const),
  ...Object.entries({ item: 0, pause: 0, alt: 2, textcolor: 2, hyperlink: 2, hypertarget: 2, temporal: 3 }),
])
const RE_TITLED_ENVIRONMENT = /^(?:(?:alert|example)?block|column)$/
const RE_OWN_COMMAND = /\\(?:re)?newcommand<>\s*(?:\{\s*)?\\([a-z]+)[\s}]*(?:\[(\d)\])?/gi
const RE_DEFAULT_SPECIFICATION = /^\s*<([^<>]*)>\s*$/
const RE_LABEL = /\blabel\s*=[\s{]*([^\s,{}]+)/
const RE_REPEATED_FRAME = /\\againframe\s*(?:<([^<>]*)>\s*)?(?:\[[^[\]]*\]\s*)*\{([^{}]*)\}/g
const RE_HANDOUT = /\\(?:documentclass\s*\[[^[\]]*|PassOptionsToClass\s*\{[^{}]*)\bhandout\b/

function findSpecification(args: Argument[]): string | undefined {
  return args.find(({ delimiter }) => delimiter === '<')?.value
}

function findDefaultSpecification(args: Argument[]): string | undefined {
  return args.map(({ value }) => RE_DEFAULT_SPECIFICATION.exec(value)?.[1]).find(Boolean)
}

/** Returns a function that creates a frame from the arguments of its command. */
function createFrameReader(code: string, isHandout: boolean): (args: Argument[], end: number) => Frame {
  const included = /\\includeonlyframes\s*\{([^{}]*)\}/.exec(code)?.[1]?.split(',')
  const includedLabels = included && new Set(included.map(label => label.trim()))
  const repeats = Map.groupBy(code.matchAll(RE_REPEATED_FRAME), ([, , label]) => label)

  return (args, end) => {
    const counter = { step: 1, last: 1 }
    const select = (specification = '') => parseOverlay(specification, counter, isHandout) ?? 0n
    const options = args.filter(({ delimiter }) => delimiter === '[')
    const label = options.map(({ value }) => RE_LABEL.exec(value)?.[1]).find(Boolean) ?? ''

    const own = includedLabels?.has(label) === false ? 0n : select(findSpecification(args))
    const repeated = (repeats.get(label) ?? []).reduce((all, [, specification]) => all | select(specification), 0n)
    return { ...counter, step: 1, end, allowed: own && own | repeated }
  }
}

export function readOverlays({ code, commands, readArguments }: ScannedLatex): Overlay[] {
  const isHandout = RE_HANDOUT.test(code)
  const readFrame = createFrameReader(code, isHandout)
  const groupCounts = new Map(GROUP_COUNTS)
  for (const [, name = '', count = 0] of code.matchAll(RE_OWN_COMMAND)) groupCounts.set(name, Number(count))

  const overlays: Overlay[] = []
  const scopes: Scope[] = [{ name: '' }]
  const switches = new Map<'mode' | 'slide', Overlay>()
  const documentEnd = commands.find(({ type, name }) => type === 'end' && name === 'document')?.start ?? code.length
  let frame: Frame | undefined

  function endItem({ start }: Command): void {
    const scope = scopes.at(-1)!
    if (scope.item) scope.item.end = start
  }

  function selectOwnSlides({ name }: Command, args: Argument[]): Slides | undefined {
    const counter = frame ?? { step: 2, last: 1 }
    if (name === 'pause') {
      counter.step = Number(args[0]?.value) || counter.step + 1
      return parseOverlay(`${counter.step}-`, counter, isHandout)
    }

    const inherited = name === 'item' ? scopes.at(-1)!.itemSpecification : undefined
    const specification = findSpecification(args) ?? inherited
    return specification === undefined ? ALL_SLIDES : parseOverlay(specification, counter, isHandout)
  }

  function readOverlay(command: Command, groupCount: number): Overlay {
    const { name, type, closing } = command
    const hasModifier = type === 'command' && /[*+]/.test(code.charAt(command.end)) && name !== 'item'
    const args = readArguments(command.end + (hasModifier ? 1 : 0), groupCount)
    const argumentsEnd = args.at(-1)?.end ?? command.end + (hasModifier ? 1 : 0)
    const isSwitch = /^(?:pause|onslide|mode)$/.test(name) && listGroups(args).length === 0
    const openEnd = name === 'mode' ? documentEnd : (frame?.end ?? argumentsEnd)

    let end = isSwitch || name === 'item' ? openEnd : argumentsEnd
    if (type === 'begin') end = closing?.end ?? documentEnd

    const startsFrame = name === 'frame' && (type === 'begin' || !frame) && end > command.end
    if (startsFrame) frame = readFrame(args, end)

    return { command, args, end, isSwitch, frame, slides: startsFrame ? ALL_SLIDES : selectOwnSlides(command, args) }
  }

  for (const command of commands) {
    const { name, type } = command
    if (frame && (command.start >= frame.end || name === 'document')) frame = undefined

    if (name === 'beamerdefaultoverlayspecification')
      scopes.at(-1)!.itemSpecification = findDefaultSpecification(readArguments(command.end, 1))
    if (type === 'end' && scopes.at(-1)!.name === name) {
      endItem(command)
      scopes.pop()
    }

    const environmentGroups = RE_TITLED_ENVIRONMENT.test(name) ? 1 : 0
    const groupCount = type === 'begin' ? environmentGroups : groupCounts.get(name)
    // A formula can start with `<`.
    if (type === 'end' || groupCount === undefined || (type === 'begin' && command.isInFormula)) continue

    const overlay = readOverlay(command, groupCount)
    overlays.push(overlay)

    if (type === 'begin') {
      const inherited = scopes.at(-1)!.itemSpecification
      scopes.push({ name, itemSpecification: findDefaultSpecification(overlay.args) ?? inherited })
    } else if (name === 'item') {
      endItem(command)
      scopes.at(-1)!.item = overlay
    } else if (overlay.isSwitch) {
      const kind = name === 'mode' ? 'mode' : 'slide'
      const previous = switches.get(kind)
      if (previous) previous.end = Math.min(previous.end, command.start)
      switches.set(kind, overlay)
    }
  }
  return overlays
}

/** Returns the slides that Beamer makes of a frame. */
export function selectFrameSlides({ allowed, last }: Frame): Slides {
  return allowed & selectSlides(1, last)
}

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { projectRoot } from '../log/run-command.ts'

/** The text of a scene step. */
export interface SceneStepText {
  caption: string
  /** The step's messages, for screen readers. */
  altText: string
  /** Whether the step appears in print. */
  isPrinted?: true
  /** Whether it is the scene's key step. */
  isStill?: boolean
  /** The live cluster that interactive mode starts from, as `SCENE/STEP`. */
  runs?: string
}

/** The SVG markup of a scene's steps. Parts that several steps share are stored once. */
export interface SceneImages {
  /** In px. */
  size: [width: number, height: number]
  all: readonly { marks: string }[]
  steps: { parts: number[]; lines: readonly { marks: string }[] }[]
}

/** A scene for the reading view: its captions, and its landscape and portrait animations. */
export interface ReadableScene {
  steps: SceneStepText[]
  /** A note on what the scene omits. */
  simplified?: string
  /** The answer, if the scene is a question. */
  answer?: string
  wide: SceneImages
  portrait: SceneImages
}

let tokens: Promise<string> | undefined

/** The CSS colour variables that illustrations use, for each scheme. */
export async function readColourTokens(): Promise<Record<'light' | 'dark', string>> {
  tokens ??= readFile(join(projectRoot, 'packages/client/src/styles/tokens.css'), 'utf8')
  const css = await tokens
  const extractTokens = (block: RegExp) =>
    [
      ...(block.exec(css)?.[1] ?? '').matchAll(
        /--(?:paper|raised|line|ink|failure|actor|moon|sun|score|wheel|text|part)[\w-]*:[^;]+;/g,
      ),
    ]
      .map(([line]) => line)
      .join('')
  return { light: extractTokens(/:root \{([\s\S]*?)\n\}/), dark: extractTokens(/html\.dark \{([\s\S]*?)\n\}/) }
}

/** The colour variables for a standalone SVG file. */
export async function getStandaloneColourCss(): Promise<string> {
  const { light, dark } = await readColourTokens()
  return `:root{${light}}@media(prefers-color-scheme:dark){:root{${dark}}}.night{${dark}}`
}

/** Renders one step as SVG, for a page that defines the colour variables. */
export function renderStepSvg({ size: [width, height], all, steps }: SceneImages, step: number, label = ''): string {
  const { parts, lines } = steps[step]!
  const marks = [...parts.map(at => all[at]!.marks), ...lines.map(line => line.marks)].join('')
  return `<svg xmlns="http://www.w3.org/2000/svg" class="view-still" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img"${label && ` aria-label="${label}"`}>${marks}</svg>`
}

import type { PackedAnimation } from './scene-animation.ts'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { projectRoot } from '../../build/run-command.ts'

let tokens: Promise<string> | undefined

/** The CSS colour variables that illustrations use, for each scheme. */
export async function readColourTokens(): Promise<Record<'light' | 'dark', string>> {
  tokens ??= readFile(join(projectRoot, 'src/styles/tokens.css'), 'utf8')
  const css = await tokens
  const extractTokens = (block: RegExp) =>
    [...(block.exec(css)?.[1] ?? '').matchAll(/--(?:paper|raised|line|ink|failure|actor|moon|sun|score)[\w-]*:[^;]+;/g)]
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
export function renderStepSvg(
  { size: [width, height], all, steps }: PackedAnimation,
  step: number,
  label = '',
  style = '',
): string {
  const { parts, lines } = steps[step]!
  const marks = [...parts.map(at => all[at]!.marks), ...lines.map(line => line.marks)].join('')
  return `<svg xmlns="http://www.w3.org/2000/svg" class="board-still" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img"${label && ` aria-label="${label}"`}>${style}${marks}</svg>`
}

/** Renders the first step as a standalone SVG, for readers without JavaScript. */
export async function renderStillSvg(animation: PackedAnimation): Promise<string> {
  return renderStepSvg(
    animation,
    0,
    '',
    `<style>${await getStandaloneColourCss()}svg{font:500 18px ` +
      'Inter,system-ui,sans-serif;fill:var(--ink);letter-spacing:-.01em}</style>',
  )
}

import type { PagePicture, SvgFrame } from './page-picture.ts'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import content from '#extension/content'
import { listShownSteps } from './page-picture.ts'
import { getPictureFile } from './render-picture.ts'
import { getStandaloneColourCss } from './scene-svg.ts'

/** These style sheets need all tokens, and their dark colours apply only in a page. */
const RE_STYLE_SHEET = /^<svg[^>]* class="(?:svg-)?(drawing|diagram)\b/
/** Each rule of diagram.css needs such a class. The style sheet is larger than most pictures. */
const RE_DIAGRAM_CLASS = / class="[^"]*diagram/
const TEXT_CSS =
  ':is(.view-still,.picture-step){font:500 18px var(--font-sans);fill:var(--ink)}.night{background:var(--paper)}'

async function readStyles(name: string): Promise<string> {
  const added = name === 'diagram' && content.diagramStyles ? [content.diagramStyles] : []
  const paths = [`packages/client/src/styles/${name}.css`, ...added].map(resolveProjectPath)
  return (await Promise.all(paths.map(path => readFile(path, 'utf8')))).join('')
}

/** Styles a file that is shown as an image, without JavaScript. Nested CSS has `&`, which XML allows only in CDATA. */
export async function createStyleTag(svg: string): Promise<string> {
  const sheet = RE_STYLE_SHEET.exec(svg)?.[1]
  const embeddedDiagramCss = RE_DIAGRAM_CLASS.test(svg) ? await readStyles('diagram') : ''
  const css = sheet
    ? `${await readStyles('tokens')}${await readStyles(sheet)}:root{background:var(--paper)}`
    : `${await getStandaloneColourCss()}:root{--accent:var(--text-blue);--card:var(--raised)}${embeddedDiagramCss}`

  return `<style><![CDATA[${css}${TEXT_CSS}:root{--line-weight:1.5px;--font-sans:Inter,Arial,sans-serif}]]></style>`
}

/** What the player loads: a scene's animation, or else each step's SVG. */
function serializeFrames({ steps, scene }: PagePicture, shape: keyof SvgFrame): string {
  if (!scene) return JSON.stringify(steps.map(({ frame }) => frame[shape]))

  const altTexts = steps.map(({ altText, caption }) => altText || caption)
  return JSON.stringify({ ...scene[shape], links: scene.links, altTexts, controlsOptions: scene.controlsOptions })
}

async function writePicture(picture: PagePicture, folder: string): Promise<void> {
  const path = join(folder, getPictureFile(picture))
  const { portrait } = picture.steps[0]!.frame

  await writeFile(`${path}.wide.json`, serializeFrames(picture, 'wide'))
  if (portrait) await writeFile(`${path}.portrait.json`, serializeFrames(picture, 'portrait'))
  await picture.scene?.writeFiles?.(folder)

  for (const [index, { frame }] of listShownSteps(picture).entries()) {
    const end = frame.wide.lastIndexOf('</svg>')
    await writeFile(`${path}.${index}.svg`, `${frame.wide.slice(0, end)}${await createStyleTag(frame.wide)}</svg>`)
  }
}

/** Writes the files that the page loads when a picture comes into view. */
export async function writePictures(pictures: ReadonlyMap<string, PagePicture>, folder: string): Promise<void> {
  await mkdir(folder, { recursive: true })
  for (const picture of pictures.values()) await writePicture(picture, folder)
}

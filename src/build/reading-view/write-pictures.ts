import type { PagePicture, SceneExtras } from './page-picture.ts'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { projectRoot } from '../run-command.ts'
import { getDiagramFileName } from './render-picture.ts'
import { getStandaloneColourCss, renderStillSvg } from './scene-svg.ts'

const SHAPES = ['wide', 'portrait'] as const

async function writeScene(scene: SceneExtras, folder: string): Promise<void> {
  const { file, links } = scene
  for (const shape of SHAPES) {
    await writeFile(join(folder, `${file}.${shape}.json`), JSON.stringify({ ...scene[shape], links }))
    await writeFile(join(folder, `${file}.${shape}.svg`), await renderStillSvg(scene[shape]))
  }
}

/** Styles a file that is shown as an image, without JavaScript. Nested CSS has `&`, which XML allows only in CDATA. */
async function createStyleTag(svg: string): Promise<string> {
  const readStyles = (name: string) => readFile(join(projectRoot, `src/styles/${name}.css`), 'utf8')
  const css = svg.includes('class="svg-drawing"')
    ? `${await readStyles('tokens')}${await readStyles('drawing')}:root{background:var(--paper)}`
    : `${await getStandaloneColourCss()}:root{--accent:var(--text-blue);--card:var(--raised)}${await readStyles('diagram')}`

  return `<style><![CDATA[${css}:root{--line-weight:1.5px;--font-sans:Inter,system-ui,sans-serif}]]></style>`
}

async function writeFrames({ steps }: PagePicture, id: string, folder: string): Promise<void> {
  const styleTag = await createStyleTag(steps[0]!.frame.wide)
  for (const { frame } of steps) {
    for (const shape of SHAPES) {
      const svg = frame[shape]?.replace('</title>', () => `</title>${styleTag}`)
      if (svg) await writeFile(join(folder, getDiagramFileName(id, frame, shape)), svg)
    }
  }
}

/** Writes the files that the page loads when a picture comes into view. */
export async function writePictures(pictures: ReadonlyMap<string, PagePicture>, folder: string): Promise<void> {
  await mkdir(folder, { recursive: true })
  for (const [id, picture] of pictures) {
    if (picture.scene) await writeScene(picture.scene, folder)
    else await writeFrames(picture, id, folder)
  }
}

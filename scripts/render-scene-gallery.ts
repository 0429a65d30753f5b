/** Generates the images of docs/guide/scene-gallery.md, and its table of built-in scenes. */
import type { SceneScript } from '#compiler'
import type { SceneFrame } from '../packages/scenes/src/frames/frame.ts'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { collectAssetRequests, SCENE_BLOCK } from '#compiler'
import { getStandaloneColourCss } from '../packages/cli/src/reading-view/scene-svg.ts'
import { readMessages } from '../packages/client/src/locales/read.ts'
import { createTranslator } from '../packages/client/src/locales/translate.ts'
import { drawScene } from '../packages/components/src/draw-scene.ts'
import { loadRenderers } from '../packages/components/src/load-renderers.ts'
import { describeScene } from '../packages/kubernetes/src/scene-files/describe-scene.ts'
import { listSceneNames } from '../packages/kubernetes/src/scene-files/find-scene-files.ts'
import { loadScene } from '../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { findSceneRequests } from '../packages/kubernetes/src/vite/scene-imports.ts'
import { loadBlockFrames } from '../packages/live/src/scene-block/load-scene-block.ts'
import { wrapText } from '../packages/scenes/src/draw/charts/chart-builder.ts'
import { renderShape } from '../packages/scenes/src/draw/shapes-to-svg.ts'
import { createText } from '../packages/scenes/src/draw/shapes.ts'
import { SCENE_SIZE, VIEW_SIZE } from '../packages/scenes/src/draw/view-size.ts'
import { playScene, prepareAndPlay } from '../packages/scenes/src/frames/play.ts'

const PAGE = resolveProjectPath('docs/guide/scene-gallery.md')
const OUTPUT = resolveProjectPath('docs/images/scenes')
const TABLE_HEADER = '| Scene | Image |\n'
const MARGIN = 20
/** A component's tag, and its image, whose text names the step to draw. */
const RE_COMPONENT_EXAMPLE = /```vue\n([\s\S]+?)\n```\n\n!\[Step (\d+):.*\/([\w-]+)\.svg\)/g

async function writeImage(name: string, frames: readonly SceneFrame[], step: number): Promise<void> {
  const translate = createTranslator('en', readMessages('en'))
  const { parts, lines, caption } = drawScene(frames, translate, await loadRenderers(frames))[step]!
  const captionLines = wrapText(caption, VIEW_SIZE.width, { size: 24 }).map((line, row) =>
    renderShape(createText(0, VIEW_SIZE.height + 31 + row * 30, line, { size: 24 })),
  )
  const marks = [...[...parts, ...lines].map(part => part.marks), ...captionLines].join('')
  const used = new Set(['--paper', '--ink', ...(marks.match(/--[\w-]+/g) ?? [])])
  const colours = (await getStandaloneColourCss()).replace(/(--[\w-]+):[^;]+;/g, (all, token) =>
    used.has(token) ? all : '',
  )
  const style = `${colours}svg{font:500 18px Inter,system-ui,sans-serif;fill:var(--ink);letter-spacing:-.01em;background:var(--paper)}`
  const [width, height] = [SCENE_SIZE.width + 2 * MARGIN, SCENE_SIZE.height + 2 * MARGIN]
  await writeFile(
    join(OUTPUT, `${name}.svg`),
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="${-MARGIN} ${-MARGIN} ${width} ${height}" width="${width}"><style>${style}</style>${marks}</svg>\n`,
  )
}

/** Prefers a click with many pods that aren't Ready, and with the API server in view. */
function rateFrame({ chart }: SceneFrame): number {
  if (chart?.type !== 'workloads' || chart.command?.output.length) return -1
  return chart.legend.length + chart.pods.filter(({ appearance }) => appearance !== 'ready').length
}

/** Plays the page's examples of components. */
export function playComponentExamples(
  page: string,
): Promise<{ name: string; frames: readonly SceneFrame[]; step: number }[]> {
  const examples = [...page.matchAll(RE_COMPONENT_EXAMPLE)].map(async ([, tag, step, name]) => {
    const request = findSceneRequests(tag!)[0]!
    const frames = await prepareAndPlay(await loadScene(request.name), JSON.parse(request.input!))
    return { name: name!, frames, step: Number(step) - 1 }
  })

  return Promise.all(examples)
}

export async function renderSceneGallery(): Promise<void> {
  await rm(OUTPUT, { recursive: true, force: true })
  await mkdir(OUTPUT, { recursive: true })
  const page = await readFile(PAGE, 'utf8')
  const blocks = collectAssetRequests(page, PAGE).requests.filter(({ config }) => config.scene === SCENE_BLOCK)
  for (const { config, line } of blocks) {
    const name = /images\/scenes\/([\w-]+)\.svg/.exec(page.split('\n').slice(line).join('\n'))![1]!
    const { frames } = await loadBlockFrames(config.input as unknown as SceneScript, 'en')
    const ratings = frames.map(rateFrame)
    await writeImage(name, frames, ratings.lastIndexOf(Math.max(...ratings)))
  }
  for (const { name, frames, step } of await playComponentExamples(page)) await writeImage(name, frames, step)
  let table = `${TABLE_HEADER}| --- | --- |\n`
  for (const name of listSceneNames()) {
    const frames = playScene(await loadScene(name))
    await writeImage(name, frames, Math.floor(frames.length / 2))
    table += `| \`${name}\`<br>${await describeScene(name, 'en')} | <img src="../images/scenes/${name}.svg" width="440" alt=""> |\n`
  }
  await writeFile(PAGE, page.slice(0, page.indexOf(TABLE_HEADER)) + table)
}

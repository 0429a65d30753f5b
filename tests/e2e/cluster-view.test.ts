// @module-tag full
import type { Browser, Page } from 'playwright-chromium'
import type { StepDrawing } from '../../packages/scenes/src/draw/drawing-pieces.ts'
import axe from 'axe-core'
import { describe, expect, it } from 'vitest'
import { languages } from '../../packages/client/src/locales/messages.ts'
import { readMessages } from '../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'
import { drawScene } from '../../packages/components/src/draw-scene.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'
import { renderSceneSheet } from '../../scripts/render-scene-sheet.ts'
import { allScenes, sceneVariants } from '../kubernetes/scenes/all-scenes.ts'
import { findLowContrast } from './contrast.ts'
import { checkEdges } from './edge-geometry.ts'
import { test } from './fixtures.ts'
import { checkSlideGeometry } from './geometry.ts'

const scenes = [...allScenes.map(scene => [scene.name, scene] as const), ...sceneVariants]

let browser: Browser
let page: Page

test.beforeAll(async ({ chromium }) => {
  browser = chromium
  page = await browser.newPage()
})

/** Lays out all steps of a scene in one viewport, because `elementsFromPoint` only works inside the viewport. */
async function layOut(drawings: readonly StepDrawing[], language: string, title: string): Promise<void> {
  await page.setViewportSize({ width: 1976, height: 16 + 568 * Math.ceil(drawings.length / 2) })
  await page.setContent(await renderSceneSheet(drawings, { language, title }))
  await page.evaluate(async () => await document.fonts.ready)
}

describe.each(scenes)('every step of %s', (title, scene) => {
  const frames = playScene(scene)

  it.each(languages)('is legible in both colour schemes, with each label on its own edge (%s)', async language => {
    const drawings = drawScene(frames, createTranslator(language, readMessages(language)))
    await layOut(drawings, language, title)
    const findings: string[] = []
    for (const { index } of drawings) {
      const step = `[data-step="${index + 1}"]`
      const textFindings = await checkSlideGeometry(page, { root: step, minimum: 18, ignore: 'footer' })
      const captions = await page.locator(`${step} .view-caption`).evaluate(caption => ({
        size: Number.parseFloat(getComputedStyle(caption).fontSize),
        lines: caption.getBoundingClientRect().height / 30,
      }))
      findings.push(
        ...textFindings.map(({ kind, text, detail }) => `${index + 1}: ${kind} “${text}” ${detail}`),
        ...(await checkEdges(page, step)).map(({ detail }) => `${index + 1}: ${detail}`),
        ...(captions.size < 22 || captions.lines > 2.1
          ? [`${index + 1}: a caption of ${captions.size} px in ${Math.round(captions.lines)} lines`]
          : []),
      )
    }
    expect(findings).toEqual([])
    // Colours don't depend on the language.
    if (language === 'en') expect(await findLowContrast(page, 'section', ['', 'dark'])).toEqual([])
  })
})

it('has no axe violations in the most complex scene', async () => {
  const drawings = drawScene(
    playScene(allScenes.find(({ name }) => name === 'deployment-life')!),
    createTranslator('en', readMessages('en')),
  )
  await layOut(drawings, 'en', 'deployment-life')
  await page.evaluate(axe.source)
  const { violations } = await page.evaluate(() =>
    (window as unknown as { axe: typeof axe }).axe.run('section', { runOnly: ['wcag2a', 'wcag2aa'] }),
  )
  expect(violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target.join(' ')}`))).toEqual([])
})

// @module-tag full
/**
 * Compares articles and the addon with stock Mermaid.
 * - MERMAID_CORPUS: a folder whose examples.json lists `{ id, code }`. Defaults to our fixtures.
 * - MERMAID_SHEETS: a folder for contact sheets.
 */
import type { Browser, Page } from 'playwright-core'
import type { Comparison, Viewer } from './mermaid-corpus/viewer.ts'
import { readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { build } from 'rolldown'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { launchChromium } from '../../packages/cli/src/browser/chromium.ts'
import { preparePage } from '../../packages/diagrams/src/mermaid/prepare-page.ts'
import { renderDiagram } from '../../packages/diagrams/src/mermaid/render.ts'

const folder = process.env.MERMAID_CORPUS ?? join(projectRoot, 'tests/fixtures/mermaid')
const examples: { id: string; code: string }[] = JSON.parse(readFileSync(join(folder, 'examples.json'), 'utf8'))

const ROWS_PER_SHEET = 10
const SHEET_STYLE = `body { margin: 0; font-family: 'Inter Variable' } body > p { display: none }
  section { display: flex; position: relative; border-bottom: 1px solid grey }
  section::after { content: attr(data-name); position: absolute; color: red }
  .cell { width: 392px; height: 190px; padding: 4px; overflow: hidden; background: var(--paper); color: var(--ink) }`

async function bundleViewer(): Promise<string> {
  const { output } = await build({
    input: join(import.meta.dirname, 'mermaid-corpus/viewer.ts'),
    write: false,
    output: { format: 'iife' },
    plugins: {
      name: 'inline-css',
      resolveId: (id, importer) => (id.endsWith('?inline') ? `${resolve(dirname(importer!), id)}.js` : null),
      load(id) {
        const [path, query] = id.split('?')
        return query ? `export default ${JSON.stringify(readFileSync(path!, 'utf8'))}` : null
      },
    },
  })
  return output[0].code
}

let browser: Browser
let renderer: Page
let viewer: Page
let rows = 0
let sheets = 0

async function finishSheet(): Promise<void> {
  if (process.env.MERMAID_SHEETS && rows > 0)
    await viewer.screenshot({ path: join(process.env.MERMAID_SHEETS, `sheet-${++sheets}.png`), fullPage: true })
  await viewer.evaluate(() => document.querySelectorAll('section').forEach(row => row.remove()))
  rows = 0
}

beforeAll(async () => {
  browser = await launchChromium()
  const context = await browser.newContext({ offline: true, viewport: { width: 2000, height: 400 } })
  renderer = await context.newPage()
  viewer = await context.newPage()
  await Promise.all([preparePage(renderer), preparePage(viewer)])
  for (const path of ['styles/tokens.css', 'styles/diagram.css', 'diagram/unfolding.css'])
    await viewer.addStyleTag({ content: readFileSync(join(projectRoot, 'packages/client/src', path), 'utf8') })
  await viewer.addStyleTag({ content: SHEET_STYLE })
  await viewer.addScriptTag({ content: await bundleViewer() })
})
afterAll(async () => {
  if (viewer) await finishSheet()
  await browser?.close()
})

/** Ignores brackets around conditions, the dot after a message's number, and Git's random commit IDs. */
function splitWords(labels: string[]): string[] {
  const text = labels.join(' ').replace(/[[\]\u2800\u200B]|(?<=\d)\.(?= )|\b\d+-[\da-f]{7}\b/g, ' ')
  return text.split(/\s+/).filter(Boolean)
}

/** The words of `labels` that `others` lacks. Line breaks may differ, even inside a word. */
function findMissingWords(labels: string[], others: string[]): string[] {
  const text = splitWords(others).join('')
  return [...new Set(splitWords(labels).filter(word => !text.includes(word)))]
}

/** A node with nothing but an icon is empty in stock Mermaid, and shows the icon's name in an article. */
function listLoneIcons(code: string): string[] {
  return code.match(/(?<=[[(]fa:fa-)[\w-]+(?=[\])])/g) ?? []
}

const listNames = (text: string): string[] => text.match(/[\p{L}\p{N}_]+/gu) ?? []

/** The visible words that the source introduces only for a later click. */
function findEarlyWords(code: string, { clickLines }: Comparison, steps: string[][]): string[] {
  const isSequence = /^\s*sequenceDiagram/m.test(code)
  const lines = code.split('\n')
  const opensFrame = /^\s*(?:loop|alt|else|opt|par|and|critical|option|break|create)\b/
  return steps.slice(0, -1).flatMap((labels, step) => {
    // Before the first click, a graph shows the node that its first arrow starts from.
    const lastLine = step === 0 && isSequence ? -1 : clickLines[Math.max(0, step - 1)]!
    const isLater = (line: string, i: number): boolean =>
      i > lastLine && (clickLines.includes(i) || (isSequence && opensFrame.test(line)))
    const created = [...code.matchAll(/^\s*create \w+ (\w+)/gm)].map(match => match[1])
    const known = lines.flatMap((line, i) => {
      if (!isLater(line, i)) return listNames(line)
      // Participants are visible from the start.
      return isSequence && clickLines.includes(i)
        ? listNames(line.split(':')[0]!.replace(/-x/, '-')).filter(name => !created.includes(name))
        : []
    })
    const later = new Set(lines.filter(isLater).flatMap(listNames))
    const early = listNames(labels.join(' ')).filter(
      name => later.has(name) && !known.includes(name) && /\D/.test(name),
    )
    return early.map(name => `${name} at click ${step}`)
  })
}

it.each(examples)('draws $id as stock Mermaid does', async ({ id, code }) => {
  if (rows === ROWS_PER_SHEET) await finishSheet()
  rows++
  const slides = (await renderDiagram(renderer, code, 'hash')).map(({ svg }) => svg)
  const comparison = await viewer.evaluate(
    ({ id, code, slides }) => (globalThis as unknown as Viewer).compare(id, code, slides),
    { id, code, slides },
  )
  const { stock, title, fills, clickLines, views } = comparison
  const problems = Object.entries(views).flatMap(([name, { steps, faint, colours }]) => {
    const found = {
      'missing': findMissingWords(stock, steps.at(-1)!),
      'not in the source': findMissingWords(steps.at(-1)!, [...stock, ...listLoneIcons(code)]),
      'title missing at a click': steps.flatMap(labels => findMissingWords(title, labels)),
      'too early': findEarlyWords(code, comparison, steps),
      'too faint': faint,
      'lost colours': fills.filter(fill => !colours.includes(fill)),
      'clicks': clickLines.length > 1 && steps.length - 1 !== clickLines.length ? [steps.length - 1] : [],
    }
    return Object.entries(found).flatMap(([kind, list]) =>
      list.length > 0 ? [`${name}, ${kind}: ${list.join(' | ')}`] : [],
    )
  })
  expect(problems).toEqual([])
})

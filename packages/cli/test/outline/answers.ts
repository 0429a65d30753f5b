import type { OutlineOptions } from '../../src/outline/outline-target.ts'
import type { OutlineRequest, OutlineResult } from '../../src/outline/request-outline.ts'
import { join } from 'node:path'
import { vi } from 'vitest'
import { END_MARKER } from '#compiler/outline'
import { ARTICLE } from '../../../compiler/test/helpers/outline-fixtures.ts'
import { loadCitedArticle } from '../../src/deck/cited-article.ts'
import { checkDraft } from '../../src/outline/check-answer.ts'
import { createTarget } from '../../src/outline/create-outline.ts'
import { loadOriginal, readOutlineFile } from '../../src/outline/load-original.ts'
import { markAnswer } from '../../src/outline/mark-answer.ts'
import { reportAnswer } from '../../src/outline/report-answer.ts'
import { requestOutline } from '../../src/outline/request-outline.ts'
import { createProject } from '../run-podium.ts'

const createSvg = (width: number) => `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="300"/>`

export const FILES = {
  'builds.md': `${ARTICLE.replace('times.png', 'times.svg')}\n## Chart\n\n<!-- slide: hide -->\n\n![](hidden.svg)\n`,
  'times.svg': createSvg(600),
  'hidden.svg': createSvg(601),
  'other.svg': createSvg(602),
  'other.drawing.svg': '<svg viewBox="0 0 868 330"><text x="99" y="99">CANARY 77</text></svg>',
  'other.md': 'CANARY costs 77 dollars\n',
  'other.yaml': 'kind: CANARY\n',
}

export const SLIDE =
  '## Builds got faster\n<!-- from: "A clean build took" .. "After the change" -->\n\nFrom 18 to 6 minutes'
export const WRONG_SLIDE = SLIDE.replace('6 min', '5 min')

export function createAnswer(slides = SLIDE, fields = 'theme: night'): string {
  return `---\n${fields}\n---\n\n${slides}\n\n${END_MARKER}\n`
}

export const createSlide = (title: string, body = 'Some text') => `## ${title}\n<!-- from: none -->\n\n${body}`

export const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\``

/** An answer in the format of a revision. `keep 2` stands for its comment. */
export function createEdits(...entries: string[]): string {
  return [...entries.map(entry => entry.replace(/^(?:keep|drop|replace) [\d-]+/, '<!-- $& -->')), END_MARKER].join(
    '\n\n',
  )
}

/** Stands in for the browser. Each slide's image is named after its number. */
export const attach: OutlineRequest['attach'] = async (_, slides) => {
  const names = ['figure', ...(slides?.numbers.values() ?? [])].map(String)
  return { attachments: names.map(name => ({ name, description: name, data: new Uint8Array() })), omitted: [] }
}

/** Loads a project once. It revises `builds.outline.md` if that is among the files. */
export async function openProject(files: Record<string, string> = {}, flags: OutlineOptions = {}) {
  const folder = createProject({ ...FILES, ...files })
  const path = join(folder, 'builds.md')
  const output = join(folder, 'builds.outline.md')
  const article = await loadCitedArticle({ article: path, path })
  const file = 'builds.outline.md' in files ? await readOutlineFile({ article: output, path: output }) : undefined
  const target = {
    ...createTarget(article, output, flags),
    ...(file && { ...(await loadOriginal(file, article)), fixedFields: new Map() }),
  }
  const original = file && (await checkDraft(target.draft, target))

  /** Runs the loop with a model that gives these answers, and then repeats the last. */
  return async (outputs: string[], options: Partial<OutlineRequest> = {}) => {
    const prompts: string[] = []
    const sent: string[][] = []
    const result = await requestOutline({
      prompt: 'PROMPT\n',
      request: file ? 'REQUEST' : flags.request,
      target,
      original,
      async ask(prompt, attachments) {
        prompts.push(prompt)
        sent.push(attachments.map(({ name }) => name))
        return { output: outputs[prompts.length - 1] ?? outputs.at(-1)! }
      },
      ...options,
    })
    const marked = result.best?.saved.compiled && markAnswer(result.best, target).text
    return { ...result, prompts, sent, marked, text: result.best?.saved.text, deck: result.best?.saved.compiled?.deck }
  }
}

export const HEADER = '---\nsource: builds.md\n---\n\n'

/** Opens a project whose outline has these slides. */
export async function openOutline(slides: string[], files = {}, header = HEADER, lineEnding = '\n') {
  const outline = `${header}${slides.join('\n\n')}\n`.replaceAll('\n', lineEnding)
  return Object.assign(await openProject({ 'builds.outline.md': outline, ...files }), { outline })
}

/** Returns the warnings and the summary that the user would read. */
export function printReport({ best, answers }: OutlineResult): string {
  const lines: unknown[] = []
  const spies = (['log', 'warn', 'error'] as const).map(name =>
    vi.spyOn(console, name).mockImplementation(line => lines.push(line)),
  )
  vi.stubEnv('PODIUM_QUIET', '')

  reportAnswer(best!, {
    action: 'Revised',
    answers,
    output: 'builds.outline.md',
    command: { command: 'model', timeout: 1 },
  })
  for (const spy of spies) spy.mockRestore()
  return lines.join('\n')
}

export async function requestWith(...outputs: string[]) {
  return (await openProject())(outputs)
}

import type { SlideConfig } from '#compiler/config'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { exportPdf, withPrintView } from '../../packages/cli/src/export/pdf/export-pdf.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'

const SHORT = 'One line.'
const LONG =
  'Comme tout autre objet du cluster, le pod B est stocké dans etcd sous sa propre clé, que seul le serveur d’API a le droit de lire.'

const LOGO = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 50 10"><rect width="50" height="10"/></svg>'

const SLIDES: Record<string, SlideConfig> = {
  opener: { component: 'EtcdKeys', opensChapter: true, actor: 'etcd' },
  illustration: { component: 'BareMetal' },
  street: { component: 'Street', props: { view: 'morning' } },
  terminal: { component: 'TerminalSession', props: { of: 'delete-pods' } },
  diagram: { diagram: 'own-nodes' },
}

/** Runs in the page. */
function measurePages() {
  return Array.from(document.querySelectorAll('.print-slide-container:has(.step-caption)'), page => {
    const getBox = (selector: string) => page.querySelector(selector)!.getBoundingClientRect()
    const picture = getBox('.picture-step, .terminal, svg.diagram')
    const caption = getBox('.step-caption')

    return {
      title: page.querySelector('h1')!.textContent,
      pictureHeight: Math.round(picture.height),
      coversPicture: caption.top < picture.bottom - 1,
      coversFooter: caption.bottom > getBox('.slide-footer').top,
    }
  })
}

it('fits a caption of two lines between each kind of picture and a footer with a logo', async () => {
  const sections = Object.entries(SLIDES).map(([id, { component }]) => {
    const list = component === 'TerminalSession' || component === 'Street' ? `1. ${LONG}` : `1. ${LONG}\n2. ${SHORT}`
    return `## ${id}\n\n<!-- slide: captions -->\n${list}\n`
  })
  const folder = createProject({
    'talk.md': `---\ntitle: Captions\nlang: fr\nlogo: logo.svg\n---\n\n${sections.join('\n')}`,
    'logo.svg': LOGO,
  })
  const slides = Object.fromEntries(Object.entries(SLIDES).map(([id, slide]) => [id, { ...slide, wide: true }]))
  const config = { article: 'talk.md', language: 'fr', output: 'slides.md', slides }
  const source = { article: 'talk.md', path: join(folder, 'talk.md'), config }
  const { entry } = await compileArticle(source, { outDir: join(folder, 'deck') })

  const pages = await withPrintView({ entry, out: 'captions', withClicks: true }, ({ page }) =>
    page.evaluate(measurePages),
  )

  expect(new Set(pages.map(({ title }) => title)).size).toBe(sections.length)
  expect(pages.filter(page => page.coversPicture || page.coversFooter)).toEqual([])
  // The drawing keeps its size from a long caption to a short one.
  expect(pages.slice(0, 4).map(({ pictureHeight }) => pictureHeight)).toEqual([358, 358, 358, 358])

  // Printing lays the pages out again.
  const out = join(folder, 'captions.pdf')
  await exportPdf({ entry, out })
  const { pages: printed } = await readPdf(readFileSync(out))
  expect(printed.find(text => text.includes('street'))).toContain('Ni fleurs')
})

/** What `podium slides --copy` prints changes nothing until it is edited. */
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { beforeAll, expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { loadSlideCopier } from '../../packages/cli/src/deck/copy-slide.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'

/** Copies from the default language, which is English. */
let copySlide: (id: string) => string
beforeAll(async () => {
  copySlide = await loadSlideCopier({})
}, 180_000)

async function compileAdaptation(lang: string, sections: string[]) {
  const source = [`---\nextends: kubernetes\nlang: ${lang}\nscript: true\n---`, ...sections].join('\n\n')
  const folder = createProject({ 'a.md': `${source}\n` })
  const { text, problems } = await compileArticle(join(folder, 'a.md'), { outDir: join(folder, 'out'), check: true })

  const slides = parseSync(text!, 'a.md').slides.map(({ frontmatter, content, note }) => {
    const { routeAlias: id, title, captions, minutes, layout, section, clock } = frontmatter
    return { id: id as string, title, captions, minutes, layout, section, clock, content, note }
  })
  return { slides, problems }
}

it.each(sampleCases(['en', 'fr']))(
  'gives the same %s talk with a copy of every slide',
  async lang => {
    const copy = lang === 'en' ? copySlide : await loadSlideCopier({ lang })
    const stock = await compileAdaptation(lang, [])
    const pasted = await compileAdaptation(
      lang,
      stock.slides.map(({ id }) => copy(id)),
    )

    expect(pasted.problems).toEqual([])
    expect(pasted.slides.map(({ id }) => id)).toEqual(stock.slides.map(({ id }) => id))
    for (const [index, slide] of stock.slides.entries()) expect.soft(pasted.slides[index]).toEqual(slide)
  },
  180_000,
)

it('copies captions from wherever they are stored, and applies an edit to them', async () => {
  const ids = ['map-etcd', 'two-doors', 'deployment-life', 'etcd-watch', 'as-it-was', 'bad-rollout', 'end']
  const sections = ids.map(id => copySlide(id).replace(/^1\. .+/m, `1. Reworded for ${id}.`))
  const { slides, problems } = await compileAdaptation('en', sections)

  expect(problems).toEqual([])
  for (const id of ids) expect(JSON.stringify(slides.find(slide => slide.id === id))).toContain(`Reworded for ${id}.`)
}, 180_000)

it('suggests a slide for a typo and for a chapter', () => {
  expect(() => copySlide('map-ectd')).toThrow('no slide with the ID "map-ectd". Did you mean "map-etcd"?')
  expect(() => copySlide('etcd')).toThrow('Did you mean "map-etcd"?')
  expect(() => copySlide('cncf')).toThrow('Did you mean "landscape"?')
  expect(() => copySlide('zzzzzz')).toThrow('Run "podium slides"')
})

// @module-tag full
import type { Page } from 'playwright-chromium'
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { withPrintView } from '../../packages/cli/src/export/pdf/export-pdf.ts'
import { listPageIds, showPage } from '../../packages/cli/src/export/screenshot.ts'
import { findLowContrast } from './contrast.ts'
import { checkSlideGeometry } from './geometry.ts'

interface Sample {
  frontmatter: string
  title: string
  description: string
  sections: string[]
  takeaway: string
}

/** Text at the limit of what the layouts take. */
const SAMPLES: Record<string, Sample> = {
  'German with an agenda': {
    frontmatter: 'lang: de\ntheme: journal\nauthors: [Ihr Name, Ihr zweiter Name]\nfooter: Beispielkonferenz 2027',
    title:
      'Warum unkontrollierte Wiederholungsversuche aus einer **kurzen Störung** einen langen Ausfall machen können',
    description: 'Ein Erfahrungsbericht über Fristen, Budgets und zufällige Wartezeiten aus fünf Jahren Betrieb',
    sections: [
      'Wie ein Sturm von Anfragen entsteht',
      'Wartezeiten richtig wählen',
      'Versuche begrenzen',
      'Fristen über Dienste weitergeben',
      'Den Ernstfall üben',
    ],
    takeaway: 'Wiederholen Sie nur in einer einzigen Schicht, die dem Benutzer nahe ist',
  },
  'French with an image': {
    frontmatter:
      'lang: fr\ncolor: "#ff8800"\nimage: red.png\nlogo: red.png\nauthor: Votre nom\ninstitute: Université du Nord\nupdated: 2027-09-30',
    title: 'Comment éviter que les nouvelles tentatives ne transforment un incident en panne',
    description: 'Retour d’expérience sur cinq années d’exploitation d’une plateforme de commerce distribuée',
    sections: Array.from(
      { length: 11 },
      (_, i) =>
        `Maîtriser les nouvelles tentatives avec un budget ${'très '.repeat((i % 3) * 5)}partagé ${'ABCDEFGHJKL'[i]}`,
    ),
    takeaway: 'Ne recommencez que dans une seule couche, la plus proche de l’utilisateur',
  },
  'Japanese': {
    frontmatter: 'lang: ja\ntheme: journal\nauthor: 発表者の名前\nfooter: 技術カンファレンス',
    title: '分散システムで**再試行の嵐**を起こさないための設計と運用',
    description: '五年間の運用から学んだ期限と予算とランダムな待ち時間について',
    sections: ['嵐はどのように始まるのか', '待ち時間を正しく選ぶ', '再試行を予算で制限する', '本番環境で毎月訓練する'],
    takeaway: '再試行は利用者に最も近い一つの層だけで行い、ほかの層では行わない',
  },
  'Arabic': {
    frontmatter: 'lang: ar\ntheme: night\nimage: red.png\nauthor: اسم المتحدث\nfooter: مؤتمر تقني',
    title: 'كيف نمنع إعادة المحاولة من أن تتحول إلى **عاصفة**',
    description: 'دروس من خمس سنوات في تشغيل منصة تجارة موزعة',
    sections: ['كيف تبدأ العاصفة', 'اختيار مدة الانتظار المناسبة لكل طلب من الطلبات', 'تحديد ميزانية'],
    takeaway: 'أعد المحاولة في طبقة واحدة فقط قريبة من المستخدم',
  },
}

function createArticle({ frontmatter, title, description, sections, takeaway }: Sample): string {
  return [
    `---\n${frontmatter}\ntitle: "${title}"\ndescription: ${description}\ndate: 2027-09-18\n---`,
    ...sections.map(
      (name, i) => `## ${name}\n\n${i === 1 ? `${description}.` : ''}\n\n### ${i}\n\nText.\n\n---\n\nMore.`,
    ),
    `## ${sections[0]} !\n\n${`1. ${takeaway}\n`.repeat(4)}\nhttps://example.org/retries`,
  ].join('\n\n')
}

/** Returns how far, in px, a slide's content runs into its bottom margin. */
function measureOverflow(page: Page, root: string): Promise<number> {
  return page.locator(`${root} .slidev-layout`).evaluate(layout => layout.scrollHeight - layout.clientHeight)
}

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'title-slides-'))
  await copyFile(resolveProjectPath('tests/fixtures/articles/red.png'), join(folder, 'red.png'))
})
afterAll(() => rm(folder, { recursive: true, force: true }))

it.each(Object.entries(SAMPLES))('fits the cover, dividers and takeaways in %s', async (name, sample) => {
  const article = join(folder, `${name}.md`)
  await writeFile(article, createArticle(sample))
  const { entry, warnings } = await compileArticle(article, { outDir: join(folder, name) })
  expect(warnings).toEqual([])
  await withPrintView({ entry, out: name }, async ({ page }) => {
    const expected = name.includes('image') || name === 'Arabic' ? '.cover-image img' : '.cover-agenda'
    expect(await page.locator(`${expected}, .takeaways .qr-code`).count()).toBe(2)
    for (const id of await listPageIds(page)) {
      const root = `[id="${id}"]`
      if ((await page.locator(`${root} .framed`).count()) > 0) continue
      await showPage(page, id)
      expect(await checkSlideGeometry(page, { root }), id).toEqual([])
      expect(await measureOverflow(page, root), id).toBe(0)
      expect(await findLowContrast(page, root, ['light', 'dark']), id).toEqual([])
    }
    const fonts = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name))
    expect(fonts.some(url => url.includes('newsreader'))).toBe(sample.frontmatter.includes('journal'))
  })
})

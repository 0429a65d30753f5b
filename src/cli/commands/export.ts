import { basename, join } from 'node:path'
import { besideArticle, withDecks } from '../deck/articles.ts'
import { printNotes } from '../pdf/notes.ts'
import { exportPdf } from '../pdf/pdf.ts'
import { readingOfDeck } from '../read/of-deck.ts'
import { printHandout } from '../read/print.ts'
import { shared, subcommand } from '../subcommand.ts'

/**
 * `slides.md` and `slides.fr.md` become `slides.en.pdf` and `slides.fr.pdf`;
 * other ways to print them have names of their own.
 */
function pdfName(entry: string, language: string, marks: (string | false | undefined)[]): string {
  const stem = basename(entry, '.md').split('.').filter(part => part !== language)
  return [...stem, ...marks.filter(Boolean), language, 'pdf'].join('.')
}

export default subcommand({
  name: 'export',
  description: 'Writes a PDF; of the talk, one in each language',
  args: {
    ...shared,
    'out': {
      type: 'string',
      valueHint: 'PATH',
      description: 'ARTICLE.pdf beside the article; for the talk a folder, dist/pdf',
    },
    'with-clicks': { type: 'boolean', alias: 'c', description: 'A page for every step, not only a slide\'s last' },
    'dark': { type: 'boolean', description: 'The dark scheme' },
    'handout': {
      type: 'boolean',
      description:
        'The article to read and write on, in place of the slides: text beside its pictures, answers at the end',
    },
    'notes': { type: 'boolean', description: 'The presenter\'s notes on paper, in place of the slides' },
    'letter': { type: 'boolean', description: 'Hand-out or notes on Letter instead of A4' },
    'range': {
      type: 'string',
      valueHint: 'PAGES',
      description: 'Some slides alone, by the number at their foot: 3, 5-8 or 3,5-8,20-',
    },
  },
  run: ({ article, out, 'with-clicks': withClicks = false, dark = false, range, handout, notes, letter, ...source }) =>
    withDecks({ article, ...source }, async (decks) => {
      for (const deck of decks) {
        const { entry, language, title } = deck
        if (handout) {
          const path = article === undefined
            ? join(out ?? 'dist/pdf', `handout.${language}.pdf`)
            : (out ?? besideArticle(article, '-handout.pdf'))
          await printHandout(await readingOfDeck(deck), { [letter ? 'letter' : 'a4']: path })
          console.log(`${path}  ${title}`)
          continue
        }
        if (notes) {
          const path = article === undefined
            ? join(out ?? 'dist/pdf', `notes.${language}.pdf`)
            : (out ?? besideArticle(article, '-notes.pdf'))
          await printNotes({ entry, out: path, language, title, paper: letter ? 'Letter' : 'A4' })
          console.log(`${path}  ${title}`)
          continue
        }
        const name = pdfName(entry, language, [withClicks && 'with-clicks', dark && 'dark', range])
        const path = article === undefined ? join(out ?? 'dist/pdf', name) : out ?? besideArticle(article, '.pdf')
        const pages = await exportPdf({ entry, out: path, withClicks, dark, range })
        console.log(`${path}  ${title}, ${pages} ${pages === 1 ? 'page' : 'pages'}`)
      }
    }),
})

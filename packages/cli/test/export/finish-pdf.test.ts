import { PDFDocument } from 'pdf-lib'
import { expect, it } from 'vitest'
import { finishPdf } from '../../src/export/pdf/finish-pdf.ts'
import { readPdf } from '../read-pdf.ts'

const slides = [
  { slide: 1, title: 'Architecture', isChapter: false },
  { slide: 2, title: 'Le plan de contrôle', isChapter: true },
  { slide: 3, title: 'Une requête passe d’abord cinq contrôles', isChapter: false },
  { slide: 3, title: 'Une requête passe d’abord cinq contrôles', isChapter: false },
  { slide: 4, title: '', isChapter: false },
  { slide: 5, title: 'Les nœuds', isChapter: true },
]

async function createFinishedPdf() {
  const pdf = await PDFDocument.create()
  slides.forEach(() => pdf.addPage([735, 414]))
  const bytes = await finishPdf(await pdf.save(), slides, { author: 'Zoé', subject: 'Kubernetes' })
  return readPdf(bytes)
}

it('nests slides under their chapter, once each, and omits untitled ones', async () => {
  const { outline } = await createFinishedPdf()
  expect(outline).toEqual([
    { title: 'Architecture', level: 0, page: 0 },
    { title: 'Le plan de contrôle', level: 0, page: 1 },
    { title: 'Une requête passe d’abord cinq contrôles', level: 1, page: 2 },
    { title: 'Les nœuds', level: 0, page: 5 },
  ])
})

it('labels pages by slide number and click', async () => {
  const { labels, author } = await createFinishedPdf()
  expect(labels).toEqual(['1', '2', '3.1', '3.2', '4', '5'])
  expect(author).toBe('Zoé')
})

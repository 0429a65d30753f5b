import { expect, it } from 'vitest'
import { getPdfName } from '../../src/site/pdf-names.ts'

it.each([
  ['Kubernetes: who gets up at 3?', 'Kubernetes - who gets up at 3.pdf'],
  ['Kubernetes\u00A0: qui se lève\u202F?', 'Kubernetes - qui se lève.pdf'],
  ['kube-\u2060proxy and CI/CD', 'kube-proxy and CI CD.pdf'],
  ['../notes.', 'notes.pdf'],
  ['?', 'slides.pdf'],
])('saves “%s” as %s', (title, name) => {
  expect(getPdfName(title)).toBe(name)
})

it('keeps the name of a long title’s handout within a file system’s limit', () => {
  const name = getPdfName('語'.repeat(200), 'Handout')

  expect(name).toMatch(/語 \(Handout\)\.pdf$/)
  expect(new TextEncoder().encode(name).length).toBeLessThan(256)
})

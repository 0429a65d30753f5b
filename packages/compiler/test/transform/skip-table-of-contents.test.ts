import { expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'

const LINKS = '- [Collect](#collect)\n- [Store](#store)\n- [Lend](#lend)'
const SECTIONS = '## Collect\n\nAsk growers.\n\n## Store\n\nKeep it dry.\n\n## Lend\n\nOne packet each.'

function compileTalk(opening: string) {
  return compile(`---\ntitle: Seeds\n---\n\n${opening}\n\n${SECTIONS}\n`, { file: 'a.md' })
}

it.each(['## Agenda', '## What we will cover', '## Agenda\n\nWe have an hour.', '**Agenda**'])(
  'shows the links below %j',
  opening => {
    const { slides, warnings, omitted } = compileTalk(`${opening}\n\n${LINKS}`)

    expect(JSON.stringify([slides[1]!.body, slides[1]!.slots])).toContain('/store')
    expect([...warnings, ...omitted]).toEqual([])
  },
)

it.each(['## Table of contents', '## In this article', '## Spis treści', '# Seeds'])(
  'skips the links below %j',
  opening => {
    expect(compileTalk(`${opening}\n\n${LINKS}`).slides[1]!.alias).toBe('collect')
  },
)

it.each(['[TOC]', '[[_TOC_]]', '* TOC\n{:toc}', '\\tableofcontents', '<!-- toc -->', '```{contents}\n```'])(
  'redirects a heading with only %j to the next slide',
  marker => {
    const { slides, text, warnings } = compileTalk(`## Agenda\n\n${marker}`)

    expect(slides[1]!.alias).toBe('collect')
    expect(text).toMatch(/agenda: "?collect/)
    expect(warnings).toEqual([])
  },
)

it('shows no agenda that names a hidden section', () => {
  const { slides } = compileTalk(`## Agenda\n\n${LINKS}\n- [Cuts](#cuts)\n\n## Cuts\n<!-- slide: hide -->\n\nSoon.`)
  expect(slides[1]!.alias).toBe('collect')
})

import { describe, expect, it } from 'vitest'
import { compile, splitFrontMatter } from '#compiler'
import { getSlideActions } from '../../packages/editor/src/edits/actions.ts'
import { compileEditorDeck, getEditOutcome } from '../../packages/editor/test/helpers.ts'

const lesson = `What to bring

Boots and a coat. It may rain all day.

Where we meet

At the gate, at eight.`

const mails = {
  'a plain one': `From: Ann Lee <ann@school.example>
To: class7@school.example,
  parents7@school.example
Date: Tue, 3 Nov 2026 08:12:00 +0100
Subject: Fwd: Re: The field trip

Dear all,

${lesson}

Best regards,
Ann

--
Ann Lee, Biology
Phone 0123 4567
`,
  'one that was sent on': `---------- Forwarded message ---------
From: "Ann Lee" <ann@school.example>
Subject: The field trip
To: <class7@school.example>

${lesson}

--
Phone 0123 4567`,
  'one in French, with names in bold': `**De\u00A0:** Ann Lee [mailto:ann@school.example]\\
**Envoyé\u00A0:** mardi 3 novembre 2026 08:12\\
**Objet\u00A0:** TR: The field trip

Bonjour à tous,

${lesson}

Bien cordialement,

Ann Lee

Phone 0123 4567
`,
}

describe.each(Object.entries(mails))('an email: %s', (_, mail) => {
  it.each(['\n', '\r\n'])('uses the subject as the title and publishes no contact details (%j)', end => {
    const deck = compile(mail.replaceAll('\n', end), { file: 'a.md', language: 'en' })
    expect(deck.title).toBe('The field trip')
    expect(deck.slides).toHaveLength(4)
    expect(deck.text).toContain('authors:\n  - Ann Lee\n')
    expect(deck.text).not.toMatch(/school\\?\.example|0123|Dear|Bonjour|regards|cordialement/)
    expect(deck.warnings).toEqual([])
  })

  it('lets the web editor retitle every slide', () => {
    const deck = compileEditorDeck(mail)
    const outcomes = deck.slides.map((_, at) =>
      getEditOutcome(getSlideActions(mail, deck, at)!.setTitle('Another'), deck),
    )
    expect(outcomes).toEqual(['right', 'right', 'right', 'right'])
  })
})

it('keeps a postscript, and content after a "Thanks!" in the body', () => {
  const head = 'From: ann@school.example\nSubject: Trip\n\n'
  const { meta, body } = splitFrontMatter(`${head}Go.\n\nThanks!\n\n- boots\n\nCheers\nAnn\n\nP.S. Lunch!`, 'a.md')
  expect(meta.authors).toEqual([])
  expect(body.split(/\n+/).filter(Boolean)).toEqual(['Go.', 'Thanks!', '- boots', 'P.S. Lunch!'])
})

it('does not treat a lesson with a subject line or a sample letter as an email', () => {
  for (const text of ['Subject: Biology\nYear: 7\n\nCells divide.', '# Letters\n\nDear Sir,\n\nYours sincerely,\nAnn'])
    expect(splitFrontMatter(text, 'a.md').body).toBe(text)
})

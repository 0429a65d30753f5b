import type { DeckSourceOptions } from '../deck/with-decks.ts'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { withoutBrowserInstall } from '../browser/install-policy.ts'
import { loadSlideCopier } from '../deck/copy-slide.ts'
import { formatSlideList } from '../deck/format-slide-list.ts'
import { loadProject } from '../deck/project-config.ts'
import { compileDecks, reportWarnings } from '../deck/with-decks.ts'
import { deckArgs, defineSubcommand } from '../define-subcommand.ts'
import { logProgress } from '../log/log.ts'
import { assertPublishable } from '../log/publication-gate.ts'

async function printSlides(source: DeckSourceOptions): Promise<void> {
  const lang = source.lang ?? (source.article === undefined ? (await loadProject()).decks[0]?.language : undefined)
  // The folder is never created. Nothing is published either, so a possible leak stays a warning.
  const decks = await compileDecks({ ...source, lang, check: true, allowLeaks: true }, join(tmpdir(), 'podium-slides'))

  for (const deck of reportWarnings(decks)) {
    assertPublishable(deck.problems, { allowLeaks: true })
    console.log(formatSlideList(deck))
  }
}

async function printSection(id: string, source: DeckSourceOptions): Promise<void> {
  const copySlide = await loadSlideCopier(source)

  // The blank line keeps it apart from the last paragraph of a file that it is appended to.
  console.log(`\n${copySlide(id)}`)
  logProgress('\nPaste this into a file whose front matter has "extends: kubernetes" and "script: true"')
}

export default defineSubcommand({
  name: 'slides',
  notes: [
    "It writes no files. A slide's ID is the end of its URL. `hide` and `slide: after` take it, or its chapter's.",
  ],
  examples: [
    ['podium slides', 'List the slides of the Kubernetes talk'],
    ['podium slides talk.md --minutes 20', 'List the slides that fit in 20 minutes'],
    ['podium slides --copy map-etcd', "Print a slide's title, script and captions, to paste and edit"],
  ],
  args: {
    article: {
      ...deckArgs.article,
      description: 'Path of the article (default: the first deck of your deck.config.ts, or the Kubernetes talk)',
    },
    lang: deckArgs.lang,
    short: deckArgs.short,
    minutes: deckArgs.minutes,
    copy: {
      type: 'string',
      valueHint: 'id',
      description: 'Print the section of this slide of the Kubernetes talk, for a file that extends it',
    },
  },
  run({ article, lang, short, minutes, copy }) {
    const source = { article, lang, short, minutes }
    return withoutBrowserInstall(() => (copy === undefined ? printSlides(source) : printSection(copy, source)))
  },
})

import { relative, resolve } from 'node:path'
import process from 'node:process'
import { getSiblingPath, listArticles, withDecks } from '../../build/deck/with-decks.ts'
import { formatCount, logSummary } from '../../build/log.ts'
import { withOutputWarnings } from '../../build/output-warnings.ts'
import { assertCanWriteSite, buildSite } from '../../build/site/build-site.ts'
import { deckArgs, defineSubcommand } from '../define-subcommand.ts'

export default defineSubcommand({
  name: 'build',
  description: 'Build a static site with the slides, a reading view and PDFs',
  examples: [
    ['podium build talk.md', 'Build into talk-site/'],
    ['podium build talk.md -o dist --base https://example.org/talk/', 'Build into dist/, with link previews'],
  ],
  args: {
    ...deckArgs,
    output: {
      type: 'string',
      alias: 'o',
      valueHint: 'folder',
      description: 'Output folder (default: NAME-site next to the article, or dist/site without an article)',
    },
    base: {
      type: 'string',
      valueHint: 'url',
      description: 'Public URL of the site, ending in a slash. Only link previews and links in the PDF need it',
    },
    notes: { type: 'boolean', description: 'Publish the speaker notes' },
    playground: { type: 'boolean', description: 'Include the simulated cluster even if no slide uses it' },
  },
  async run({
    article,
    output: out = article === undefined ? 'dist/site' : getSiblingPath(article, '-site'),
    ...options
  }) {
    const { base, notes, playground, ...source } = options
    assertCanWriteSite(out, await listArticles({ article, ...source }))
    await withDecks({ article, ...source }, decks =>
      withOutputWarnings(source.strict, async onWarning => {
        await buildSite({ decks, out, base, notes, playground, onWarning })
        for (const { language, title, slides } of decks) {
          const folder = relative(process.cwd(), resolve(out, decks.length > 1 ? language : '.')) || '.'
          logSummary(`${folder}/  ${title}, ${formatCount(slides, 'slide')}`)
        }
      }),
    )
  },
})

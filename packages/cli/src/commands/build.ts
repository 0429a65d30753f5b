import type { CompiledDeck } from '../deck/types.ts'
import type { CourseIndex, SiteDeck } from '../site/site.ts'
import { relative, resolve } from 'node:path'
import process from 'node:process'
import { shareBrowser } from '../browser/shared-browser.ts'
import { mergeCodeSummaries } from '../deck/summarize-code-files.ts'
import { summarizeDownloads } from '../deck/summarize-downloads.ts'
import { listArticles, withDecks } from '../deck/with-decks.ts'
import { deckArgs, defineSubcommand } from '../define-subcommand.ts'
import { guessRendererVariant, withRendererPreload } from '../export/pdf/prebuilt/renderer-folder.ts'
import { formatCount, logSummary } from '../log/log.ts'
import { withOutputWarnings } from '../log/output-warnings.ts'
import { withPhase } from '../log/progress.ts'
import { assertCanWriteSite, buildSite } from '../site/build-site.ts'
import { getDefaultSitePath, isCourse } from '../site/default-site-path.ts'
import { getDeckFolder } from '../site/site.ts'
import { withSlidevPreload } from '../slidev/slidev-process.ts'

export default defineSubcommand({
  name: 'build',
  examples: [
    ['podium build talk.md', 'Build into talk-site/'],
    ['podium build lessons/', 'Build a course into lessons-site/'],
    ['podium build talk.md -o dist --base https://example.org/talk/', 'Build into dist/, with link previews'],
  ],
  maxPositionals: Infinity,
  args: {
    ...deckArgs,
    article: {
      ...deckArgs.article,
      description:
        'Path of the article, or the lessons of a course: a folder or several files (default: the decks of your deck.config.ts, or the Kubernetes talk)',
    },
    output: {
      type: 'string',
      alias: 'o',
      valueHint: 'folder',
      description: 'Output folder (default: NAME-site next to the article or folder, or dist/site without one)',
    },
    base: {
      type: 'string',
      valueHint: 'url',
      description: 'Public URL of the site, ending in a slash. Only link previews and links in the PDF need it',
    },
    notes: { type: 'boolean', description: 'Publish the speaker notes, in presenter mode and as a PDF' },
    playground: { type: 'boolean', description: 'Include the simulated cluster even if no slide uses it' },
    editor: { type: 'boolean', description: 'Include the web editor, in which visitors make their own slides' },
  },
  async run({ _: paths, output: out = getDefaultSitePath(paths), base, notes, playground, editor, ...args }) {
    const source = { ...args, downloadImages: args['download-images'], allowLeaks: args['allow-leaks'] }
    const build = (decks: (CompiledDeck & SiteDeck)[], course?: CourseIndex[]) =>
      withOutputWarnings(source.strict, async onWarning => {
        await withPhase('Building the site', () =>
          buildSite({ decks, course, out, base, notes, playground, editor, onWarning }),
        )
        for (const deck of decks) {
          const folder = relative(process.cwd(), resolve(out, getDeckFolder(deck, { decks }))) || '.'
          logSummary(
            `${folder}/  ${deck.title}, ${formatCount(deck.slides, 'slide')}${course ? `, from ${deck.article}` : ''}`,
          )
          if (!course) [...deck.textSummary, ...summarizeDownloads(deck)].forEach(logSummary)
        }
        mergeCodeSummaries(decks).forEach(logSummary)
      })
    assertCanWriteSite(out, paths.length > 0 ? paths : await listArticles(source))
    const compileAndBuild = async () => {
      if (!isCourse(paths)) return withDecks(source, build)
      const { withCourse } = await import('../course/with-course.ts')
      await withCourse(paths, source, async ({ decks, course, summary }) => {
        await build(decks, course)
        summary.forEach(logSummary)
      })
    }
    const variant = guessRendererVariant(paths[0])
    await withSlidevPreload(() => shareBrowser(() => withRendererPreload(variant, compileAndBuild)))
  },
})

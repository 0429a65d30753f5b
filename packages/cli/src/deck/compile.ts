import type { Deck } from '#compiler'
import type { ResolvedIllustrations } from '../extension.ts'
import type { Problem } from '../log/format-problems.ts'
import type { ArticleSource } from './project-config.ts'
import type { CheckedDeck } from './tags/check-tags.ts'
import type { ArticleOptions, CompiledDeck } from './types.ts'
import { basename, dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { ArticleError } from '#compiler'
import { listSlides } from '#compiler/outline'
import extension from '#extension'
import { assertPublishable, escalateProblems, listErrors } from '../log/publication-gate.ts'
import { compileWithDownloads } from '../remote-images/compile-with-downloads.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { findCommittedDeck } from './committed-deck.ts'
import { compareTranslations } from './compare-translations.ts'
import { collectAssets, listRenderProblems } from './compile-sources.ts'
import { compileVersion } from './compile-version.ts'
import { createRootStubs } from './create-stubs.ts'
import { collectProblems, listMessages, parseProblems } from './deck-problems.ts'
import { drawEditedFences } from './draw-edited-fences.ts'
import { listOmitted } from './list-omitted.ts'
import { loadDeckSources } from './load-deck-sources.ts'
import { parseLanguage } from './parse-options.ts'
import { getDeckOutputPath, loadBuiltInProject, resolveArticle, selectDecks } from './project-config.ts'
import { redrawChangedDiagrams } from './redraw-diagrams.ts'
import { getDeckName, toSafeFileName } from './safe-file-name.ts'
import { draftDeck } from './save-deck.ts'
import { selectDownloads } from './select-downloads.ts'
import { summarizeCodeFiles } from './summarize-code-files.ts'
import { summarizeEditedDeck } from './summarize-edited-deck.ts'
import { summarizeText } from './summarize-text.ts'
import { DECK_FORMAT } from './write-decks.ts'

export function getDeckPath({ article }: ArticleSource, { outDir, name }: ArticleOptions): string {
  return join(resolve(outDir), name ?? toSafeFileName(getDeckName(article)))
}

/**
 * Compiles an article or an outline to NAME.md in a folder, with its images in images/. Applies its entry in the project's
 * deck.config.ts, if there is one.
 * @throws {ArticleError} if the article is invalid
 * @throws BlockedError for a possible leak or a wrong result, before anything is written
 * @throws UserError if the language code is invalid
 */
export async function compileArticle(input: string | ArticleSource, options: ArticleOptions): Promise<CompiledDeck> {
  const { name, check } = options
  const language = parseLanguage(options.language)
  const requested = typeof input === 'string' ? await resolveArticle(input) : input
  const { article, path } = requested
  const output = getDeckPath(requested, options)
  if (resolveRealPath(output) === resolveRealPath(path))
    throw new ArticleError(article, 1, 'the deck would overwrite its article. Choose another folder with --output')
  const loaded = await loadDeckSources(requested, language)
  const committed = findCommittedDeck(requested)
  const isCommittedOutput = output === committed?.path
  if (!check && !(isCommittedOutput && committed.isEdited)) assertCanOverwrite(output, DECK_FORMAT)
  // An installed package is read-only.
  const isCheckout = isCommittedOutput || !process.env.PODIUM_CACHE
  const redrawn = committed && isCheckout && !check ? await redrawChangedDiagrams() : { problems: [], notices: [] }

  const draft = await compileVersion(loaded, output, { ...options, language })
  const recompile = async () =>
    compileVersion(await loadDeckSources(requested, language), output, { ...options, language })
  // A request would reveal the URL of an image that may be private.
  const canDownload =
    options.downloadImages && listErrors(collectProblems(loaded, draft.deck, [], options), options).length === 0
  const compiled = canDownload ? await compileWithDownloads(loaded.cited?.path ?? path, draft, recompile) : draft
  const { sources, lookups, deck, drawn, resolved, downloads } = compiled

  const dependencies = [...lookups.listDependencies(), ...downloads.dependencies]
  const assets = collectAssets(compiled)
  const { stubs, warnings: stubWarnings } = createRootStubs(lookups.customSlides.roots, dirname(output))
  const files = { path: output, assets, stubs, inputs: [path, ...dependencies] }
  const deckDraft = await draftDeck(compiled, files, options)

  const handWritten = new Map(lookups.customSlides.sources)
  // A version's problems are fixed in the deck that it is made from.
  const editedPath = deckDraft.edits && committed?.path
  if (editedPath) handWritten.set(editedPath, deckDraft.edits!.text)
  const fences = await drawEditedFences(deckDraft.editedText, output, { check })
  const tagWarnings = await checkHandWrittenFiles(handWritten, {
    entry: editedPath ?? output,
    text: deckDraft.text,
    language: deck.language,
    assets,
    slidevRoots: [...lookups.customSlides.roots],
  })

  const assetWarnings = [
    ...tagWarnings,
    ...downloads.listProblems(),
    ...(committed ? await compareTranslations(requested, selectDecks((await loadBuiltInProject())!)) : []),
    ...parseProblems('warning', 'custom-slide', lookups.listSlideWarnings()),
    ...listRenderProblems({ resolved, drawn }),
    ...(await checkIllustratedSlides(deck, resolved)),
    ...parseProblems('warning', 'diagram', [...redrawn.problems, ...fences.problems]),
    ...parseProblems('notice', 'diagram', [...redrawn.notices, ...fences.notices]),
    ...parseProblems('warning', 'custom-slide', stubWarnings),
  ]
  const sourceProblems = collectProblems(sources, deck, assetWarnings, options)
  if (!check) assertPublishable([...sourceProblems, ...deckDraft.problems], options)

  // The warnings of a merge don't count, because only saving it resolves them.
  const isRejected =
    options.strict && isCommittedOutput && sourceProblems.some(({ severity }) => severity === 'warning')
  const {
    editedText,
    edits,
    fallback,
    problems: editProblems,
  } = check || isRejected ? deckDraft : await deckDraft.save()
  const problems = escalateProblems(isRejected ? sourceProblems : [...sourceProblems, ...editProblems], options)
  // The deck may have been edited since the draft.
  if (!check) assertPublishable(problems, options)

  return {
    article,
    path,
    config: sources.config,
    entry: fallback ?? output,
    name: name ?? getDeckName(article),
    language: deck.language,
    title: deck.title,
    slides: deck.slides.length,
    minutes: deck.minutes,
    duration: deck.duration,
    ...(editedText && (await summarizeEditedDeck(editedText, output))),
    dialects: deck.dialects,
    textSummary: summarizeText(deck, sources, options),
    codeSummary: summarizeCodeFiles(deck, sources),
    links: deck.links,
    linkTargets: deck.linkTargets,
    dependencies,
    downloads: selectDownloads(compiled, edits),
    slidevRoots: [...lookups.customSlides.roots],
    citedArticle: sources.citedArticle,
    outline:
      'passages' in deck
        ? {
            passages: deck.passages,
            diagrams: drawn,
            articleLanguage: deck.articleLanguage,
            standalone: deck.standalone,
          }
        : undefined,
    slideList: check ? listSlides(deck) : undefined,
    omitted: check ? listOmitted(deck, sources) : undefined,
    text: check ? deck.text : undefined,
    editedText,
    edits,
    problems,
    warnings: listMessages(problems, 'warning'),
    notices: listMessages(problems, 'notice'),
  }
}

/** Vue's parser is loaded only for a deck that has such files. */
async function checkHandWrittenFiles(files: ReadonlyMap<string, string>, deck: CheckedDeck): Promise<Problem[]> {
  if (files.size === 0) return []
  const { checkTags } = await import('./tags/check-tags.ts')
  return checkTags(files, deck)
}

async function checkIllustratedSlides({ slides }: Deck, { illustrations }: ResolvedIllustrations): Promise<Problem[]> {
  const hooks = illustrations.size > 0 ? await extension.loadIllustrations?.() : undefined
  return hooks?.checkSlides(slides) ?? []
}

/** Compiles a deck of a project to the file that its config names. */
export async function compileProjectDeck(
  source: Required<ArticleSource>,
  options: Omit<ArticleOptions, 'name'>,
): Promise<CompiledDeck> {
  const output = getDeckOutputPath(source.config, options)
  const deck = await compileArticle(source, { ...options, outDir: dirname(output), name: basename(output) })

  // An export has the same name, whichever folder its deck is in.
  return { ...deck, name: basename(getDeckOutputPath(source.config, { outDir: options.outDir, short: options.short })) }
}

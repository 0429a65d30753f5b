import type { Language } from '#client/translate'
import type { ReadingOptions, ReadingView } from '#compiler'
import type { StandaloneOutline } from '#compiler/outline'
import type { SlideEdit } from '../deck/merge/describe-edits.ts'
import type { ArticleSvgs } from './article-pictures.ts'
import type { PageContext } from './page.ts'
import type { DeckFigures } from './read-slide-figures.ts'
import { copyFile, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { readMessages } from '#client/catalogs'
import { resolveLanguage } from '#client/messages'
import { createTranslator } from '#client/translate'
import { buildReadingView, listCodeLanguages } from '#compiler'
import { buildStandaloneReading, listOutlineCodeLanguages } from '#compiler/outline'
import extension from '#extension'
import { projectRoot } from '../log/run-command.ts'
import { createPictureLookup, renderFigures } from './article-pictures.ts'
import { buildGlossary } from './build-glossary.ts'
import { loadConfigDiagrams } from './config-diagrams.ts'
import { followSlides } from './follow-slides.ts'
import { createCodeHighlighter } from './highlight-code.ts'
import { markKeySteps } from './mark-key-steps.ts'
import { renderReadingPage } from './page.ts'
import { removeUnusedRules } from './remove-unused-rules.ts'
import { removeUnusedTokens } from './remove-unused-tokens.ts'
import { removeShownCaptions } from './shown-captions.ts'
import { findReadingAssets, writeClient, writePrintStyles } from './write-client.ts'
import { writeKeySteps } from './write-key-steps.ts'
import { writePictures } from './write-pictures.ts'

/** A diagram or drawing that is in the page itself, and so needs its styles without JavaScript. */
const RE_INLINE_PICTURE = /class="[^"]*\b(?:diagram|drawing)\b/

export interface ReadingViewOptions extends Omit<ReadingOptions, 'highlight' | 'drawing' | 'hasSteps'> {
  source: string
  /** Set for an outline that is shown without its article. */
  standalone?: StandaloneOutline
  svgs?: ArticleSvgs
  /** They change the article's text. */
  slideEdits?: readonly SlideEdit[]
  /** They replace the article's diagrams and captions. */
  deckFigures?: DeckFigures
  /** Finds the files that the scenes of `outlinePassages` read. */
  findOutlineText?: ReadingOptions['findText']
  links: PageContext['links']
  slideOf: PageContext['getSlideRoute']
  /** Starts in dark mode, whatever the system's setting. */
  isDark?: boolean
  address?: string
}

/** Everything needed to render the reading view and the handout. */
export interface PreparedReading {
  reading: ReadingView
  context: PageContext
  language: Language
}

/** Messages that the client script formats, so their placeholders are kept. */
const CLIENT_MESSAGE_KEYS =
  'contents close answer check right wrong right-choice run position large begin continue reopen solved lessons prev next copy copied'.split(
    ' ',
  )

function getClientMessages(language: Language): Record<string, string> {
  const messages = readMessages(language).reading as Record<string, string>
  return Object.fromEntries(CLIENT_MESSAGE_KEYS.map(key => [key, messages[key]!.replaceAll(', number}', '}')]))
}

/**
 * Compiles an article for the reading view and runs its scenes.
 * @throws {ArticleError} if the article is invalid
 */
export async function prepareReading({
  source,
  standalone,
  svgs = {},
  slideEdits,
  deckFigures,
  links,
  slideOf,
  address,
  isDark,
  findOutlineText,
  ...options
}: ReadingViewOptions): Promise<PreparedReading> {
  const { deckConfig: config, findText } = options

  const codeLanguages = [...listCodeLanguages(source, options), ...listOutlineCodeLanguages(options.outlinePassages)]
  const highlight = await createCodeHighlighter(codeLanguages)
  const mayHaveScene = codeLanguages.length > 0 || options.outlinePassages?.some(passage => passage.config.scene)
  const isPublicCommand = mayHaveScene ? await extension.loadCommandCheck?.() : undefined
  const readingOptions = { ...options, ...createPictureLookup(svgs), highlight, isPublicCommand }
  const written = standalone
    ? buildStandaloneReading(standalone, readingOptions)
    : buildReadingView(source, readingOptions)
  highlight.dispose()

  // Only an edited deck needs Vue's parser.
  const article = slideEdits ? (await import('./follow-edited-text.ts')).followEditedText(written, slideEdits) : written
  const passages = deckFigures ? followSlides(article, deckFigures) : article.passages
  const { reading, pictures: configured } = await loadConfigDiagrams({ ...article, passages }, deckFigures?.svgs)
  const language = resolveLanguage(reading.language)
  const hasPlayground = links.cluster !== undefined
  const isIllustrated =
    config !== undefined || reading.passages.some(({ config: slideConfig }) => slideConfig.scene !== undefined)
  const hooks = isIllustrated || hasPlayground ? await extension.loadReadingView?.() : undefined
  const own = { ...reading, passages: reading.passages.filter(({ isFromOutline }) => !isFromOutline) }
  const parts = await hooks?.renderForReadingView(own, { config, findText, hasPlayground })
  const added = { ...reading, passages: reading.passages.filter(({ isFromOutline }) => isFromOutline) }
  const addedParts = await hooks?.renderForReadingView(added, { findText: findOutlineText, hasPlayground })
  const rendered = new Map([
    ...renderFigures(reading, svgs),
    ...configured,
    ...(parts?.pictures ?? []),
    ...(addedParts?.pictures ?? []),
  ])
  const pictures = markKeySteps(rendered, reading.passages)

  return {
    reading: { ...reading, passages: reading.passages.map(passage => removeShownCaptions(passage, pictures)) },
    language,
    context: {
      translate: createTranslator(language, readMessages(language)),
      exercises: parts?.exercises ?? new Map(),
      pictures,
      codeFigures: parts?.codeFigures,
      cover: parts?.cover,
      isDark,
      links,
      getSlideRoute: slideOf,
      address,
      ...(options.deckConfig?.headmatter?.glossary === true && { glossary: await buildGlossary(reading, language) }),
    },
  }
}

/** Writes the reading view into a folder. It doesn't use Slidev, and all text is readable without JavaScript. */
export async function writeReadingView(
  { reading, context: around, language }: PreparedReading,
  out: string,
): Promise<void> {
  await writePictures(around.pictures, join(out, 'scenes'))
  const keySteps = await writeKeySteps(reading.passages, around, out)
  const words = JSON.stringify(getClientMessages(language)).replaceAll('"', '&quot;')
  const data = `data-words="${words}"${keySteps ? ` data-key-steps="${keySteps}"` : ''}`
  const html = renderReadingPage(reading, around).replace('<html ', () => `<html ${data} `)
  await copyFile(join(projectRoot, 'public/favicon.svg'), join(out, 'favicon.svg'))
  // The fonts must also cover the pictures, which load later.
  const frames = [...around.pictures.values()].flatMap(({ steps }) => steps.map(({ frame }) => frame.wide))
  await writeClient(out, 'read', html + frames.join(''))
  const { script, pictureStyles } = await findReadingAssets(out)
  const print = await writePrintStyles(out, around.printColourCss)

  // The CSS is inlined to save a render-blocking request. Pictures load the remaining tokens with their styles.
  const css = removeUnusedRules(await readFile(join(out, 'read.css'), 'utf8'), html + frames.join(''))
  const headerCss = await readFile(join(projectRoot, 'packages/client/src/site/header.css'), 'utf8')
  const style = removeUnusedTokens(css.trim(), html + headerCss + print.css, around.brandingCss)
  const link = RE_INLINE_PICTURE.test(html) ? `<link rel="stylesheet" href="${pictureStyles}">` : ''
  // After the branding, whose colours it overrides.
  const printLink = `<link rel="stylesheet" media="print" href="${print.path}">`
  await writeFile(
    join(out, 'index.html'),
    html
      .replace('<script type="module" src="read.js">', () => `${printLink}<script type="module" src="${script}">`)
      .replace('<link rel="stylesheet" href="read.css">', () => `${link}<style>${style}</style>`),
  )
  await rm(join(out, 'read.css'))
}

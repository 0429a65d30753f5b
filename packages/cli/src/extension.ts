/**
 * What the toolkit knows about the package above it. `imports` in package.json registers the implementation, whose entry
 * points have these types as their default exports. Every field is optional. This is not a plugin API.
 */
import type { MarkdownTransformer, ResolvedSlidevOptions, SlideInfo } from '@slidev/types'
import type { PluginOption } from 'vite'
import type { Component } from 'vue'
import type { ZodType } from 'zod'
import type { ComponentTag } from '#client/markdown'
import type { StepPlayer, StepView } from '#client/pictures'
import type { PrintDeck } from '#client/slidev'
import type { Illustration, IllustrationRequest, ReadingView, Slide, TextLookup } from '#compiler'
import type { DeckEntry, SlideConfig } from '#compiler/config'
import type { Exercise } from '#compiler/exercises'
import type { CitedArticle } from '#compiler/outline'
import type { Tag } from './deck/tags/parse-tags.ts'
import type { CommandEntry } from './define-subcommand.ts'
import type { Problem } from './log/format-problems.ts'
import type { PagePicture } from './reading-view/page-picture.ts'
import type { PageContext } from './reading-view/page.ts'
import type { Site, SiteDeck } from './site/site.ts'
import type { SlideScriptGenerator } from './slidev/slide-script-generator.ts'

/** `#extension`, for Node. Its modules load on demand, because every command imports it. */
export interface Extension {
  commands?: Record<string, CommandEntry>
  /** Imports the config of the project in Podium's own folder, which commands use if they have no other. */
  importDefaultConfig?: () => Promise<unknown>
  loadIllustrations?: () => Promise<IllustrationHooks>
  loadOutline?: () => Promise<OutlineHooks>
  loadTags?: () => Promise<TagHooks>
  loadPresent?: () => Promise<PresentHooks>
  loadSlidev?: () => Promise<SlidevHooks>
  loadPrint?: () => Promise<PrintHooks>
  /** Loads the check of whether a command that no slide shows may be published. */
  loadCommandCheck?: () => Promise<(command: string) => boolean>
  loadReadingView?: () => Promise<ReadingViewHooks>
  loadSite?: () => Promise<SiteHooks>
}

export interface IllustrationContext {
  /** The article's name in messages. */
  article: string
  language: string
  /** From the article's directives. */
  requests: IllustrationRequest[]
  config?: DeckEntry
  findText: TextLookup
  /** URL of the article's site. */
  site?: string
}

export interface IllustrationFailure {
  /** The slide's key in the deck config. Undefined for a directive. */
  key?: string
  message: string
}

/** Illustrations by slide key, and warnings for those that couldn't be resolved. */
export interface ResolvedIllustrations {
  illustrations: Map<string, Illustration>
  /** For a committed deck: the lines of a comment that says where a slide's text comes from. */
  comments?: Map<string, string[]>
  problems: string[]
  /** Those of the problems that cost a slide its illustration. */
  failures?: IllustrationFailure[]
  /** About illustrations that are shown. */
  warnings?: Problem[]
}

export interface IllustrationHooks {
  resolveIllustrations: (context: IllustrationContext) => Promise<ResolvedIllustrations>
  /** Checks the slides of a compiled deck against the files that their illustrations read. */
  checkSlides: (slides: readonly Slide[]) => Problem[]
}

export interface OutlineHooks {
  /** Returns more instructions for a model, if they suit the article. */
  getPromptSection: (article: CitedArticle) => string | undefined
  /** Whether a directive names a scene that runs none of the user's code. */
  isBuiltInScene: (config: SlideConfig) => boolean
  /** Requests the files that such a scene would read, without running it. */
  requestSceneFiles: (config: SlideConfig, findText: TextLookup) => Promise<void>
}

/** A warning unless it says otherwise. Its line counts from the start of the slide. */
export type TagProblem = Required<Pick<Problem, 'code' | 'line' | 'message'>> & Partial<Pick<Problem, 'severity'>>

export interface TagHooks {
  /** Lists a component's props, unless its file declares them as a type. */
  listTagProps: (name: string) => string[] | undefined
  /**
   * Removes what must not be published from the props in hand-written Markdown. Every line keeps its number.
   * @throws UserError if a prop is malformed, so that the rest of it would be published
   */
  stripProps: (markdown: string, file: string) => string
  /** Replaces the paths in those props with what may be published of their files. Every line keeps its number. */
  embedFiles: (markdown: string, findText: TextLookup) => Promise<string>
  /**
   * Returns the error that a hand-written tag would show on its slide, or its warnings.
   * @param tag with stripped props
   * @param markdown its slide, as written
   */
  findTagProblems: (tag: Tag, markdown: string, language: string, findText: TextLookup) => Promise<TagProblem[]>
}

/** The options of `podium present` that select a cluster. */
export interface ClusterOptions {
  cluster?: boolean
  context?: string
  namespace?: string
  isWhole?: boolean
}

export interface PresentHooks {
  /** @throws UserError if the options conflict or the cluster can't be read */
  getServerEnv: (options: ClusterOptions) => Promise<NodeJS.ProcessEnv>
}

/** State that the presentation server relays between windows, and replays to a window that joins. */
export interface RelayedState<Message = unknown> {
  event: string
  schema: ZodType<Message>
  /** Returns false for an outdated message. */
  // oxlint-disable-next-line typescript/method-signature-style -- a method lets the server use any message type
  apply(message: Message): boolean
  listMessages: () => Message[]
}

export interface SlidevHooks {
  createVitePlugins: (options: ResolvedSlidevOptions) => PluginOption[]
  /** They run before the script generators. */
  markdownTransformers: MarkdownTransformer[]
  scriptGenerators: SlideScriptGenerator[]
  createRelayedState: () => RelayedState
  /** Whether the first slides can appear without this module. */
  isLazyModule: (url: string) => boolean
  /** Modules that are slow to generate, so the server prepares them while it is idle. */
  listSlowModules: (slides: readonly { content: string }[]) => string[]
}

export interface PrintHooks {
  createVitePlugins: () => PluginOption[]
  /** Whether the renderer has a tag's component, and draws it with these props as Slidev does. */
  canDrawTag: (tag: ComponentTag) => boolean
  /** Returns the scenes that the tags in the markup play. */
  loadScenes: (markup: string, language?: string) => Promise<PrintDeck['scenes']>
}

export type ReadingViewParts = Pick<PageContext, 'codeFigures' | 'cover' | 'exercises' | 'pictures'>

export interface ReadingViewHooks {
  renderForReadingView: (
    reading: ReadingView,
    context: { config?: DeckEntry; findText?: TextLookup; hasPlayground: boolean },
  ) => Promise<ReadingViewParts>
  /** Draws the scenes that a compiled custom slide shows. */
  renderSlideScenes: (
    slide: Pick<SlideInfo, 'content' | 'frontmatter'>,
    context: { language: string; hasPlayground: boolean },
  ) => Promise<PagePicture[]>
}

/** What a deck needs from `play/`. It is JSON with only public content, so it can be cached with the deck's files. */
export interface DeckPlayground {
  isNeeded: boolean
  /** The article's name in messages. */
  file: string
  /** Shared with the deck's translations. Empty outside a course. */
  lesson: string
  language: string
  /** The exercises that its article defines. */
  exercises: Omit<Exercise, 'solution' | 'read'>[]
  /** IDs of the built-in exercises that it offers. */
  builtInIds: string[]
}

export interface SiteHooks {
  describePlayground: (deck: SiteDeck) => Promise<DeckPlayground>
  /** Changes with the user's scenes, which are not among a deck's files. */
  hashProjectScenes: () => Promise<string>
  /** @throws UserError if two lessons use one ID for different exercises */
  assertUniqueExercises: (playgrounds: readonly DeckPlayground[]) => void
  /**
   * Writes `play/` from `site.playgrounds`, without reading the decks' files. Returns those of its files that the decks
   * load too, relative to that folder.
   */
  writePlayground: (site: Site, out: string) => Promise<string[]>
}

/** `#extension/content`: paths relative to Podium's folder. It imports nothing, because scenes bundle it. */
export interface ExtensionContent {
  /** Entry points that a user's scripts import, and their files. The project may not have Podium installed. */
  aliases?: Readonly<Record<string, string>>
  /** The folder of the default project's articles. */
  articles?: string
  /** A folder of `NAME.LANGUAGE.mmd` files, whose SVGs are in `drawn/`. */
  diagrams?: string
  /** The style sheet that `#extension/diagram.css` imports, to embed in SVG files. */
  diagramStyles?: string
  /** The components that play a scene, and its name. */
  sceneTags?: Readonly<Record<string, string>>
  /** The other components that contain no captioned illustration. */
  uncaptionedTags?: string[]
  /** The files that the default project publishes as code. A summary counts them, and names any other. */
  codeFiles?: string[]
  /** A folder of scripts that call `defineIllustration`. Each is a tag, unless a component has its name. */
  illustrations?: string
  /** The default project's deck in a language. Other decks borrow its captions. */
  getDeckPath?: (language: string) => string
  /** Folders of scripts that Node runs without Vite, like those of the packages. */
  scripts?: string[]
  /** Files that scenes read instead of importing them. */
  sceneInputs?: string[]
  /** A folder of message catalogues that override the toolkit's. */
  locales?: string
  /** A YAML file of definitions, by language and term. */
  glossary?: string
  /** YAML files that only pages read, so that compiling the default project doesn't find their mistakes. */
  pageData?: string[]
  /** Folders with text that slides can show, which font subsets must cover. */
  texts?: string[]
  /** Files and folders other than its articles that the default project is compiled from. */
  sources?: string[]
}

/** `#extension/migrations`, for Node: what has changed since users stored their edits of the default project's deck. */
export interface MigrationExtension {
  /** By the caption ID of a picture that was redrawn, the name and props of today's tag, or '' if there is none. */
  redrawnPictures?: ReadonlyMap<string, string>
  /** For each release that redrew pictures under the same tags, their caption IDs. A deck stores the list's length. */
  redrawsInPlace?: readonly (readonly string[])[]
  /** Lists the checksums that a deck of 0.13.0 has for a moved section's paragraphs, if they were hidden. */
  listParagraphChecksums?: (sectionId: string) => string[]
  /** The same, for a deck of 0.14.0 and the paragraphs that were reworded in their place. */
  listRewordedChecksums?: (sectionId: string) => string[]
  /** A slide that has taken over a part of another's text, and so is hidden with it. */
  splitSlide?: { id: string; parentId: string; uneditedChecksums: string[] }
}

/** `#extension/client`, for Slidev's pages. */
export interface ClientExtension {
  /** Shares state with the other windows. By default, every window sends and receives. */
  syncWindows?: (options: {
    canSend?: () => boolean
    canReceive?: () => boolean
    toggleBlackScreen: () => void
  }) => void
  leaveSlide?: (isPresented: boolean) => void
  /** Loads what interactive slides need, in a live presentation. */
  preload?: () => void
}

/** `#extension/decorations`, for the slide frame in every renderer. */
export interface DecorationsExtension {
  /** Locates a slide's `actor`. */
  ActorMap?: Component
}

/** `#extension/print`, for the print page. */
export interface PrintExtension {
  /** The tags that slides can use, by file path. */
  components?: Record<string, () => Promise<Component>>
  registerScenes?: (scenes: PrintDeck['scenes']) => Promise<void>
}

/** `#extension/reading`, for the reading view's script. */
export interface ReadingExtension {
  loadSceneView?: () => Promise<{ mountScene: (container: HTMLElement, file: unknown, player: StepPlayer) => StepView }>
}

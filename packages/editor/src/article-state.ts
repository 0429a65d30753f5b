import type { EditorDeck, EditorDiagnostic, EditorSlide, InputFile } from './worker/types.ts'
import { computed, reactive, ref, shallowRef } from 'vue'
import { resolveAssetUrl } from './asset-store.ts'
import { renderDiagramInFrame } from './diagram-renderer.ts'
import { translate } from './i18n.ts'
import { deck, setDeck } from './slidev-client.ts'
import { callWorker } from './worker/client.ts'

/** The file that an article was opened from and can be written back to. Without one, saving downloads a copy. */
export interface SaveTarget {
  name: string
  /** @throws {Error} with a one-line message for the user if nothing was written */
  write: (text: string) => Promise<void>
}

/** The open article, including unsaved edits. */
export const article = reactive({
  name: '',
  text: '',
  saved: '',
  problem: undefined as EditorDiagnostic | undefined,
  refusal: undefined as string | undefined,
  /** Name of the last downloaded copy. Cleared when the text changes. */
  download: undefined as string | undefined,
  /** Why the last save failed. Unlike `problem`, it stays while the user types. */
  saveError: undefined as string | undefined,
  /** What the user should know about the files that were opened last. */
  notices: [] as string[],
})
export const saveTarget = shallowRef<SaveTarget>()
/**
 * The other files of the archive that the article came from, and the article's `path` in it. They are saved together.
 */
export const sourceArchive = shallowRef<{ path: string; files: InputFile[]; unreadFiles: InputFile[] }>()
export const isOpen = computed(() => article.name !== '')
/** Set while a field has text that isn't in the article yet. Calling it queues that edit. */
export const submitDraft = shallowRef<() => unknown>()
export const queuedEditCount = ref(0)
export const isChanged = computed(
  () => article.text !== article.saved || submitDraft.value !== undefined || queuedEditCount.value > 0,
)
/** While it is set, the deck lacks the slides that may leak private content. */
export const isDeckForAudience = ref(false)

/** Stores whole texts, because removing a directive doesn't always restore the previous text. */
const undoStack = reactive<string[]>([])
export const canUndo = computed(() => undoStack.length > 0)

/** The error of each Mermaid source that failed to render. */
export const invalidDiagrams = reactive(new Map<string, string>())

let slidesByKey = new Map<string, EditorSlide>()
const keys = new WeakMap<EditorSlide, string>()
/** Returns a unique Vue key that is stable while the slide's content is unchanged. */
export const getSlideKey = (slide: EditorSlide): string | undefined => keys.get(slide)

/** Keeps the identity of unchanged slides, so that Vue reuses their DOM. */
function reuseUnchangedSlides(compiledDeck: EditorDeck): EditorDeck {
  const next = new Map<string, EditorSlide>()
  const slides = compiledDeck.slides.map(slide => {
    const {
      frontmatter: { source, ...rest },
      parts,
      note,
    } = slide
    let key = [JSON.stringify(rest), JSON.stringify(parts), note].join('\n')
    while (next.has(key)) key += '+'
    const old = slidesByKey.get(key)
    const serializePosition = ({ lines, place, range }: EditorSlide) => JSON.stringify([lines, place, range])
    const same = old && serializePosition(old) === serializePosition(slide) ? old : slide
    next.set(key, same)
    keys.set(same, key)
    return same
  })
  slidesByKey = next
  return { ...compiledDeck, slides }
}

export function compileInWorker(source: string): Promise<EditorDeck> {
  return callWorker('deck', {
    source,
    file: article.name,
    missing: translate('file-missing'),
    notHere: translate('custom-slide-unavailable'),
    isForAudience: isDeckForAudience.value,
  })
}

let running: Promise<void> | undefined
let isStale = false

/**
 * Renders diagrams in order, for about `budget` ms but at least one. The next compilation shows them and picks up the
 * user's edits.
 */
async function renderNextDiagrams(budget: number): Promise<void> {
  const deadline = performance.now() + budget
  for (const source of new Set(deck.value!.pendingDiagrams.map(({ source }) => source))) {
    if (invalidDiagrams.has(source)) continue
    const problem = await renderDiagramInFrame(source)
    if (problem) invalidDiagrams.set(source, problem)
    isStale = true
    if (performance.now() >= deadline) return
  }
}

async function recompileOnce(): Promise<void> {
  const start = performance.now()
  try {
    setDeck(reuseUnchangedSlides(await compileInWorker(article.text)), resolveAssetUrl)
    article.problem = undefined
  } catch (problem) {
    article.problem = problem as EditorDiagnostic
    return
  }
  // A budget of one compilation keeps a long article with many diagrams from spending most of its time compiling.
  await renderNextDiagrams(performance.now() - start)
}

/** Compiles the current text. Edits made during a compilation trigger one more. */
export function recompile(): Promise<void> {
  isStale = true
  return (running ??= (async () => {
    while (isStale) {
      isStale = false
      await recompileOnce()
    }
    running = undefined
  })())
}

/** Returns the deck of the current text, or undefined if that can't be compiled. */
export async function getCurrentDeck(): Promise<EditorDeck | undefined> {
  const isCurrent = () => deck.value?.source === article.text
  if (!isCurrent()) await recompile()
  return isCurrent() ? deck.value : undefined
}

/** Replaces the article's text, as one undo step. */
export function setArticleText(text: string): void {
  if (text === article.text) return
  undoStack.push(article.text)
  article.text = text
  article.refusal = undefined
  article.download = undefined
  article.notices = []
  void recompile()
}

export function undo(): void {
  const before = undoStack.pop()
  if (before === undefined) return
  article.text = before
  void recompile()
}

/** Replaces the open article. `saved` is the text of its file, if that differs from `text`. */
export function setArticle({ name, text, saved = text }: { name: string; text: string; saved?: string }): void {
  undoStack.length = 0
  Object.assign(article, { name, text, saved, refusal: undefined, download: undefined, saveError: undefined })
}

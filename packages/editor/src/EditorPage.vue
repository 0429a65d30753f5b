<script setup lang="ts">
import type { EditorDiagnostic } from './worker/types.ts'
import { useEventListener, useResizeObserver } from '@vueuse/core'
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { getLatinKey } from '#client/keys'
import {
  article,
  canUndo,
  getCurrentDeck,
  isChanged,
  isDeckForAudience,
  isOpen,
  recompile,
  saveTarget,
  sourceArchive,
} from './article-state.ts'
import ArticlePane from './ArticlePane.vue'
import { canMarkAsPublic, markAsPublic } from './edits/actions.ts'
import { applyEdit, finishEdits, undoLastEdit } from './edits/edit-queue.ts'
import { findSameError } from './edits/find-target.ts'
import ErrorList from './ErrorList.vue'
import { pickFiles, readDroppedFiles } from './file-input.ts'
import { formatProblem, translate } from './i18n.ts'
import LessonPages from './LessonPages.vue'
import { openFiles } from './open-files.ts'
import { openPastedText } from './paste.ts'
import PodiumLogo from './PodiumLogo.vue'
import PresentationView from './PresentationView.vue'
import { downloadArticle, saveArticle, saveSlides } from './save.ts'
import SlideCanvas from './SlideCanvas.vue'
import SlideDetails from './SlideDetails.vue'
import { deck, isPrinting, position } from './slidev-client.ts'
import { slideWarnings } from './visible-text.ts'
import WelcomeScreen from './WelcomeScreen.vue'

/** The editor's root: the article next to a grid of slides. The details of one slide can open below its row. */
const opened = ref<number>()
const isPresenting = ref(false)
const isOver = ref(false)
const isSharing = ref(false)
/** An export sets `isPrinting` too, and renders its own pages. */
const printed = ref<'slides' | 'lesson'>()
const slides = computed(() => deck.value?.slides ?? [])

const grid = useTemplateRef<HTMLElement>('grid')
const columns = ref(3)
useResizeObserver(grid, () => (columns.value = getComputedStyle(grid.value!).gridTemplateColumns.split(' ').length))
/** CSS order of the details panel: after the last slide of the row, so that no other slide moves. */
const detailsOrder = computed(() => (Math.floor(opened.value! / columns.value) + 1) * columns.value - 1)

const saveHint = computed(() =>
  saveTarget.value
    ? translate('saves-to', { name: saveTarget.value.name })
    : translate(sourceArchive.value ? 'download-zip-hint' : 'download-hint'),
)

async function openSlide(slide: number | undefined) {
  opened.value = slide
  await nextTick()
  document.querySelector('.opened')?.scrollIntoView({ block: 'nearest', behavior: 'smooth' })
}

function openNextWarning() {
  const all = [...slideWarnings.value.keys()]
  void openSlide(all.find(slide => slide > (opened.value ?? -1)) ?? all[0])
}

async function chooseFiles() {
  const selection = await pickFiles()
  if (selection) await openFiles(selection.files, selection.target)
}

async function handleDrop({ dataTransfer }: DragEvent) {
  isOver.value = false
  const { files, target } = await readDroppedFiles(dataTransfer!)
  await openFiles(files, target)
}

function acceptLeak(clickedError: EditorDiagnostic): Promise<void> {
  const clicked = deck.value!
  return applyEdit(current => {
    const line = findSameError(clicked, clickedError, current)?.line
    return line === undefined ? undefined : markAsPublic(current, line)
  })
}

/** Starts at the open slide, or at the next one if an error removes it. */
async function present() {
  await finishEdits()
  const current = await getCurrentDeck()
  // The last slides that compiled may show what the user has just tried to hide.
  if (!current) return

  let index = Math.min(opened.value ?? 0, current.slides.length - 1)
  isDeckForAudience.value = true
  if (current.errors.length > 0) {
    const [line] = current.slides[index]!.lines
    opened.value = undefined
    await recompile()
    if (article.problem) return endPresentation()
    index = slides.value.findIndex(({ lines }) => lines[0] >= line)
  }

  position.value = { no: Math.max(index, 0) + 1, click: 0 }
  isPresenting.value = true
  // If full screen is refused, the presentation fills the window instead.
  void document.documentElement.requestFullscreen?.().catch(() => {})
}

function endPresentation() {
  isPresenting.value = false
  isDeckForAudience.value = false
  void recompile()
}

const isOutputRefused = ref(false)
watch(deck, () => (isOutputRefused.value = false), { flush: 'sync' })

/** Waits for edits and diagrams. Returns false if an error stops the output. */
async function prepareOutput(): Promise<boolean> {
  isSharing.value = false
  await finishEdits()
  await recompile()
  isOutputRefused.value = article.problem !== undefined || deck.value!.errors.length > 0
  return !isOutputRefused.value
}

/** Prints one slide per page, or the lesson text with small slides. */
async function printDeck(isLesson: boolean) {
  if (!(await prepareOutput())) return
  printed.value = isLesson ? 'lesson' : 'slides'
  isPrinting.value = true
  await nextTick()
  await document.fonts.ready
  // A drawing adds pages after it is mounted.
  await nextTick()
  window.print()
  isPrinting.value = false
  printed.value = undefined
}

async function downloadSlides() {
  if (await prepareOutput()) await saveSlides()
}

const isExportingPptx = ref(false)
const pptxWarning = ref<string>()
watch(deck, () => (pptxWarning.value = undefined))

async function downloadPptx(withNotes: boolean) {
  isExportingPptx.value = true
  pptxWarning.value = undefined
  try {
    const { savePptx } = await import('./save-pptx.ts')
    if (!(await prepareOutput())) return
    const { incomplete, withImages, withLongLinks } = await savePptx({ withNotes })
    const describe = (key: string, slides: number[]) =>
      slides.length > 0 ? [translate(key, { count: slides.length, slides: slides.join(', ') })] : []
    pptxWarning.value = [
      ...describe('pptx-incomplete', incomplete),
      ...describe('pptx-images', withImages),
      ...describe('pptx-long-links', withLongLinks),
    ].join(' ')
  } catch (error) {
    pptxWarning.value = translate('pptx-failed', { reason: (error as Error).message })
  } finally {
    isExportingPptx.value = false
  }
}

const isInField = ({ target }: Event) => (target as HTMLElement).closest?.('input, textarea') !== null

useEventListener('paste', async (event: ClipboardEvent) => {
  const getClipboardText = (type: string) => event.clipboardData?.getData(type) ?? ''
  if (!isInField(event) && !isOpen.value && getClipboardText('text/plain').trim())
    await openPastedText(getClipboardText('text/plain'), getClipboardText('text/html'))
})

useEventListener('beforeunload', event => isChanged.value && event.preventDefault())

useEventListener('keydown', (event: KeyboardEvent) => {
  const { key } = event
  const command = event.ctrlKey || event.metaKey ? { z: undoLastEdit, s: saveArticle }[getLatinKey(event)] : undefined
  // A field has its own use for every key but Ctrl+S.
  if (isPresenting.value || (isInField(event) && command !== saveArticle)) return
  if (command) {
    event.preventDefault()
    void command()
  } else if (key === 'Escape') {
    opened.value = undefined
  } else if (opened.value !== undefined && /^Arrow(?:Left|Right)$/.test(key)) {
    const next = opened.value + (key === 'ArrowRight' ? 1 : -1)
    if (slides.value[next]) void openSlide(next)
  }
})
</script>

<template>
  <div
    class="web-editor"
    :class="{ 'is-empty': !isOpen, 'is-over': isOver }"
    :data-let-go="translate('drop-hint')"
    @dragover.prevent="isOver = true"
    @dragleave.self="isOver = false"
    @drop.prevent="handleDrop"
  >
    <WelcomeScreen v-if="!isOpen" @choose="chooseFiles" />
    <template v-else>
      <header class="bar">
        <PodiumLogo />
        <div class="what">
          <b>{{ deck?.title ?? article.name }}</b>
          <span>{{
            translate('deck-length', { slides: slides.length, minutes: Math.round(deck?.minutes ?? 0) })
          }}</span>
        </div>
        <button v-if="slideWarnings.size" type="button" class="look" @click="openNextWarning">
          <i />{{ translate('review-count', { count: slideWarnings.size }) }}
        </button>
        <span class="gap" />
        <button type="button" :disabled="!canUndo" title="Ctrl Z" @click="undoLastEdit">
          {{ translate('undo') }}
        </button>
        <button type="button" :disabled="!isChanged" :title="saveHint" @click="saveArticle">
          {{ translate(isChanged ? 'save' : 'saved') }}
        </button>
        <div class="menu">
          <button type="button" :aria-expanded="isSharing" @click="isSharing = !isSharing">
            {{ translate('hand-out') }}
          </button>
          <div v-if="isSharing" class="menu-list">
            <button type="button" :disabled="!deck" @click="printDeck(false)">
              <b>{{ translate('print') }}</b><span>{{ translate('print-hint') }}</span>
            </button>
            <button type="button" :disabled="!deck" @click="printDeck(true)">
              <b>{{ translate('print-lesson') }}</b><span>{{ translate('print-lesson-hint') }}</span>
            </button>
            <button type="button" :disabled="!deck" @click="downloadSlides">
              <b>{{ translate('single-file') }}</b><span>{{ translate('single-file-hint') }}</span>
            </button>
            <button type="button" :disabled="isExportingPptx || !deck" @click="downloadPptx(false)">
              <b>{{ translate('pptx') }}</b><span>{{ translate('pptx-hint') }}</span>
            </button>
            <button type="button" :disabled="isExportingPptx || !deck" @click="downloadPptx(true)">
              <b>{{ translate('pptx-notes') }}</b><span>{{ translate('pptx-notes-hint') }}</span>
            </button>
          </div>
        </div>
        <button type="button" class="main" :disabled="!deck" @click="present">
          {{ translate('present') }}
        </button>
      </header>
      <div class="messages">
        <ErrorList v-slot="{ error }" :heading="translate(isOutputRefused ? 'output-refused' : 'errors-heading')">
          <button
            v-if="canMarkAsPublic(deck!, error)"
            type="button"
            class="link"
            :title="translate('mark-public-hint')"
            @click="acceptLeak(error)"
          >
            {{ translate('mark-public') }}
          </button>
        </ErrorList>
        <!-- An open slide of an article shows it beside its text. -->
        <p v-if="article.refusal && (opened === undefined || deck?.citedPassages)" class="failure" role="alert">
          {{ article.refusal }}
        </p>
        <p v-if="isExportingPptx" class="file-status" role="status">
          {{ translate('pptx-progress') }}
        </p>
        <p v-else-if="pptxWarning" class="failure" role="alert">
          {{ pptxWarning }}
        </p>
        <p v-if="article.saveError" class="failure" role="alert">
          {{ article.saveError }}
          <button type="button" class="link" @click="downloadArticle">
            {{ translate('download-copy') }}
          </button>
        </p>
        <p v-if="article.problem" class="failure" role="alert">
          <b v-if="isOutputRefused">{{ translate('output-refused') }}</b>
          {{ formatProblem(article.problem) }}
        </p>
        <p v-else-if="article.download" class="file-status" role="status">
          {{ translate('downloaded', { name: article.download }) }}
        </p>
        <p v-else-if="article.notices.length" class="file-status" role="status">
          {{ article.notices.join(' ') }}
        </p>
      </div>
      <ArticlePane class="article" :opened @open="openSlide" />
      <main ref="grid" class="grid" @click.self="opened = undefined">
        <div
          v-for="(slide, i) of slides"
          :key="i"
          class="thumb"
          :style="{ order: i }"
          :class="{ 'doubted': slideWarnings.has(i), 'is-open': opened === i }"
        >
          <SlideCanvas as="overview" :slide :no="i + 1" is-lazy inert />
          <!-- A sibling of the slide rather than its parent, because a slide can contain buttons. -->
          <button
            type="button"
            :aria-label="translate('slide', { number: i + 1, title: String(slide.frontmatter.title) })"
            :aria-expanded="opened === i"
            :title="slideWarnings.get(i)"
            @click="openSlide(opened === i ? undefined : i)"
          />
        </div>
        <SlideDetails
          v-if="opened !== undefined && slides[opened]"
          :at="opened"
          :style="{ order: detailsOrder }"
          @close="opened = undefined"
          @go="openSlide"
        />
      </main>
    </template>
    <PresentationView v-if="isPresenting" @end="endPresentation" />
    <Teleport to="body">
      <!-- The browser's own Print command prints this too. -->
      <div v-if="deck?.errors.length" class="print">
        <ErrorList :heading="translate('output-refused')" />
      </div>
      <div v-else-if="printed" class="print">
        <LessonPages v-if="printed === 'lesson'" />
        <template v-else>
          <SlideCanvas v-for="(slide, i) of slides" :key="i" :slide :no="i + 1" as="print" />
        </template>
      </div>
    </Teleport>
  </div>
</template>

<script setup lang="ts">
import type { VNode } from 'vue'
import type { SourcePassage, SourceRange } from '#compiler/source'
import type { ArticleEdit, SentenceSelection, SlideActions } from './edits/actions.ts'
import type { EditorDeck, EditorPassage } from './worker/types.ts'
import { computed, onBeforeUnmount, ref, watch } from 'vue'
import { article, getCurrentDeck, submitDraft } from './article-state.ts'
import CitedPassage from './CitedPassage.vue'
import { addSentence, getSlideActions, hideSlide, pickSentence, splitSlideAt } from './edits/actions.ts'
import { applyEdit, canApplyEdit } from './edits/edit-queue.ts'
import { findSameRange, findSameSlide } from './edits/find-target.ts'
import { translate } from './i18n.ts'
import PassageText from './PassageText.vue'
import SlideCanvas from './SlideCanvas.vue'
import { deck } from './slidev-client.ts'
import { isSentenceVisible, slideWarnings } from './visible-text.ts'

/** A slide with its source text and editing buttons. Each action writes a directive into the article. */
const { at } = defineProps<{ at: number }>()
const emit = defineEmits<{ close: []; go: [slide: number] }>()

const slides = computed(() => deck.value!.slides)
const isOutline = computed(() => deck.value?.citedPassages !== undefined)
const slide = computed(() => slides.value[at]!)
const passages = computed(() => listPassages(deck.value!, at))
const actions = computed(() => getSlideActions(deck.value!.source, deck.value!, at))

function listPassages({ passages, slides }: EditorDeck, index: number): EditorPassage[] {
  const [from, to] = slides[index]!.lines
  return passages.filter(({ first, last, kind }) => kind !== 'heading' && first <= to && last >= from)
}

/** Whether this slide and the next fit on one. Only a trial compilation can tell. */
const isJoinable = ref<boolean>()
watch(
  [actions, () => at],
  async ([current], [, previousIndex]) => {
    // On the same slide, the button stays enabled for a click that is in progress.
    if (previousIndex !== at) isJoinable.value = undefined
    const isGood = current?.join !== undefined && (await canApplyEdit(current.join(), deck.value!))
    if (current === actions.value) isJoinable.value = isGood
  },
  { immediate: true },
)

/** Queues an edit of this slide. Earlier edits may move the slide before its turn comes. */
function editSlide(createEdit: (current: EditorDeck, index: number) => ArticleEdit | undefined): Promise<void> {
  const clicked = deck.value!
  const clickedIndex = at
  return applyEdit(current => {
    const index = findSameSlide(clicked, clickedIndex, current)
    return index === undefined ? undefined : createEdit(current, index)
  })
}

function runAction(createEdit: (actions: SlideActions) => ArticleEdit | undefined): Promise<void> {
  return editSlide((current, index) => {
    const currentActions = getSlideActions(current.source, current, index)
    return currentActions && createEdit(currentActions)
  })
}

function hide(): Promise<void> {
  return editSlide((current, index) => hideSlide(current.source, current, index))
}

function split(clickedPassage: SourcePassage): Promise<void> {
  const clicked = deck.value!
  return editSlide((current, index) => {
    const passage = findSameRange(clicked, clickedPassage, current, listPassages(current, index))
    return passage && splitSlideAt(current.source, passage)
  })
}

function getSelection(passage: SourcePassage): SentenceSelection {
  return { passage, sentences: passage.sentences.filter(sentence => isSentenceVisible(passage, sentence)) }
}

/** Changes which sentences of one paragraph appear on the slide. Other paragraphs are unaffected. */
function selectSentence(createEdit: typeof pickSentence, clickedSentence: SourceRange): Promise<void> {
  const clicked = deck.value!
  return editSlide((current, index) => {
    const paragraphs = listPassages(current, index).filter(({ isFree }) => isFree)
    const sentence = findSameRange(
      clicked,
      clickedSentence,
      current,
      paragraphs.flatMap(({ sentences }) => sentences),
    )
    if (!sentence) return undefined

    const passage = paragraphs.find(({ sentences }) => sentences.includes(sentence))!
    const others = paragraphs.filter(other => other !== passage).map(getSelection)
    return createEdit(
      current.source,
      getSelection(passage),
      sentence,
      others.filter(({ sentences }) => sentences.length > 0),
    )
  })
}

/** What was typed into the title field, until the deck has it. */
const draft = ref<string>()
const title = computed(() => draft.value ?? String(slide.value.frontmatter.title ?? ''))

function setDraft(text?: string) {
  draft.value = text
  submitDraft.value = text === undefined ? undefined : submitTitle
}
watch(
  () => at,
  () => setDraft(),
)
onBeforeUnmount(() => setDraft())

async function submitTitle() {
  // Enter has already submitted it when the field loses focus.
  if (!submitDraft.value) return
  submitDraft.value = undefined

  const typed = title.value
  const text = typed.trim()
  if (text !== '' && text !== slide.value.frontmatter.title) await runAction(({ setTitle }) => setTitle(text))

  await getCurrentDeck()
  if (draft.value === typed) setDraft()
}

const question = ref<string>()
const focus = ({ el }: VNode) => (el as HTMLElement).focus()

async function submitQuestion() {
  const text = question.value?.trim()
  question.value = undefined
  if (text) await runAction(({ addQuestion }) => addQuestion(text))
}
</script>

<template>
  <section class="opened" :aria-label="translate('slide', { number: at + 1, title })">
    <div class="opened-slide">
      <SlideCanvas as="overview" :slide :no="at + 1" inert />
      <div v-if="!isOutline" class="tools">
        <button
          type="button"
          :disabled="!actions?.keepAsText"
          :title="translate('keep-as-text-hint')"
          @click="runAction(({ keepAsText }) => keepAsText?.())"
        >
          {{ translate('keep-as-text') }}
        </button>
        <button
          type="button"
          :disabled="!isJoinable"
          :title="translate(actions?.join && isJoinable === false ? 'merge-too-large' : 'merge-hint')"
          @click="runAction(({ join }) => join?.())"
        >
          {{ translate('merge') }}
        </button>
        <button
          type="button"
          :disabled="!actions"
          :title="translate('ask-audience-hint')"
          @click="question = question === undefined ? '' : undefined"
        >
          {{ translate('ask-audience') }}
        </button>
        <button
          type="button"
          :disabled="!slide.range"
          :title="translate(slide.range?.isShared ? 'hide-block-hint' : 'hide-hint')"
          @click="hide"
        >
          {{ translate(slide.range?.isShared ? 'hide-block' : 'hide') }}
        </button>
      </div>
      <form v-if="question !== undefined" class="ask" @submit.prevent="submitQuestion">
        <input
          v-model="question"
          :aria-label="translate('question')"
          :placeholder="translate('question')"
          @vue:mounted="focus"
        />
        <button type="submit">
          {{ translate('add-question') }}
        </button>
      </form>
    </div>
    <CitedPassage v-if="isOutline" :at />
    <div v-else class="opened-words">
      <p v-if="article.refusal" class="doubt" role="alert">
        {{ article.refusal }}
      </p>
      <p v-else-if="slideWarnings.has(at)" class="doubt">
        {{ slideWarnings.get(at) }}
      </p>
      <label
        >{{ translate('title')
        }}<textarea
          :value="title"
          rows="2"
          :disabled="!actions"
          @input="setDraft(($event.target as HTMLTextAreaElement).value)"
          @blur="submitTitle"
          @keydown.enter.prevent="submitTitle"
        />
      </label>
      <p v-if="!actions" class="hint">
        {{ translate('slide-not-editable') }}
      </p>
      <p class="hint">
        {{ translate(passages.some(({ sentences }) => sentences.length > 1) ? 'click-sentence' : 'slide-content') }}
      </p>
      <template v-for="(passage, i) of passages" :key="i">
        <button v-if="i > 0" type="button" class="cut" @click="split(passage)">
          <span>{{ translate('break') }}</span>
        </button>
        <PassageText
          :passage
          :class="{ 'is-hidden': passage.isHidden }"
          :can-choose="passage.isFree"
          @choose="selectSentence(pickSentence, $event)"
          @add="selectSentence(addSentence, $event)"
        />
      </template>
    </div>
    <nav>
      <button type="button" :aria-label="translate('previous')" :disabled="at === 0" @click="emit('go', at - 1)">
        ‹
      </button>
      <span>{{ at + 1 }}</span>
      <button type="button" :aria-label="translate('next')" :disabled="!slides[at + 1]" @click="emit('go', at + 1)">
        ›
      </button>
      <button type="button" :aria-label="translate('close')" @click="emit('close')">×</button>
    </nav>
  </section>
</template>

<script setup lang="ts">
import type { VNode } from 'vue'
import type { SourcePassage, SourceRange } from '#compiler/source'
import type { SentenceSelection } from './edits/actions.ts'
import { computed, ref, watch } from 'vue'
import { applyEdit, article, canApplyEdit } from './article-state.ts'
import CitedPassage from './CitedPassage.vue'
import { addSentence, getSlideActions, hideSlide, pickSentence, splitSlideAt } from './edits/actions.ts'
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
const passages = computed(() =>
  deck.value!.passages.filter(
    ({ first, last, kind }) => kind !== 'heading' && first <= slide.value.lines[1] && last >= slide.value.lines[0],
  ),
)
const actions = computed(() => getSlideActions(article.text, deck.value!, at))

/** Whether this slide and the next fit on one. Only a trial compilation can tell. */
const isJoinable = ref<boolean>()
watch(
  actions,
  async current => {
    isJoinable.value = undefined
    const isGood = current?.join !== undefined && (await canApplyEdit(current.join()))
    if (current === actions.value) isJoinable.value = isGood
  },
  { immediate: true },
)

function getSelection(passage: SourcePassage): SentenceSelection {
  return { passage, sentences: passage.sentences.filter(sentence => isSentenceVisible(passage, sentence)) }
}

/** Changes which sentences of one paragraph appear on the slide. Other paragraphs are unaffected. */
async function selectSentence(createEdit: typeof pickSentence, passage: SourcePassage, sentence: SourceRange) {
  const others = passages.value.filter(other => other !== passage && other.isFree).map(getSelection)
  await applyEdit(
    createEdit(
      article.text,
      getSelection(passage),
      sentence,
      others.filter(({ sentences }) => sentences.length > 0),
    ),
  )
}

const title = ref('')
watch(
  () => slide.value.frontmatter.title,
  current => (title.value = String(current ?? '')),
  { immediate: true },
)
const question = ref<string>()
const focus = ({ el }: VNode) => (el as HTMLElement).focus()

async function setTitle() {
  const text = title.value.trim()
  if (text === '' || text === slide.value.frontmatter.title) return
  await applyEdit(actions.value!.setTitle(text))
  if (article.refusal) title.value = String(slide.value.frontmatter.title)
}
async function addQuestion() {
  const text = question.value?.trim()
  question.value = undefined
  if (text) await applyEdit(actions.value!.addQuestion(text))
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
          @click="applyEdit(actions!.keepAsText!())"
        >
          {{ translate('keep-as-text') }}
        </button>
        <button
          type="button"
          :disabled="!isJoinable"
          :title="translate(actions?.join && isJoinable === false ? 'merge-too-large' : 'merge-hint')"
          @click="applyEdit(actions!.join!())"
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
          @click="applyEdit(hideSlide(article.text, deck!, at)!)"
        >
          {{ translate(slide.range?.isShared ? 'hide-block' : 'hide') }}
        </button>
      </div>
      <form v-if="question !== undefined" class="ask" @submit.prevent="addQuestion">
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
          v-model="title"
          rows="2"
          :disabled="!actions"
          @change="setTitle"
          @keydown.enter.prevent="setTitle"
        />
      </label>
      <p v-if="!actions" class="hint">
        {{ translate('slide-not-editable') }}
      </p>
      <p class="hint">
        {{ translate(passages.some(({ sentences }) => sentences.length > 1) ? 'click-sentence' : 'slide-content') }}
      </p>
      <template v-for="(passage, i) of passages" :key="i">
        <button v-if="i > 0" type="button" class="cut" @click="applyEdit(splitSlideAt(article.text, passage))">
          <span>{{ translate('break') }}</span>
        </button>
        <PassageText
          :passage
          :can-choose="passage.isFree"
          @choose="selectSentence(pickSentence, passage, $event)"
          @add="selectSentence(addSentence, passage, $event)"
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

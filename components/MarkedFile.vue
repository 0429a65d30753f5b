<script setup lang="ts">
import type { SymbolName } from '../packages/diagrams/src/symbols.ts'
import { computed } from 'vue'
import ActorSymbol from '../packages/client/src/slide/ActorSymbol.vue'
import { getDeckLanguage } from '../packages/client/src/slide/deck-language.ts'
import { useSinglePagePrint } from '../packages/client/src/slide/useSinglePagePrint.ts'
import { useSteps } from '../packages/client/src/slide/useSteps.ts'
import { describeSnippetProblem } from '../packages/kubernetes/src/slide/snippet-problem.ts'
import SteppedIllustration from '../packages/scenes/src/illustration/SteppedIllustration.vue'
import SceneProblem from '../packages/scenes/src/player/SceneProblem.vue'
import { drawYourGoal } from '../talk/components/illustrations/your-goal.ts'

/** Text by language, with English as the fallback. */
type Translations = Record<string, string>

/** Shows a file and annotates one line per click. An optional last click adds something that no line states. */
const props = withDefaults(
  defineProps<{
    /** Name of a file in snippets/. */
    of: string
    /** `line` is the start of the line to annotate, without indentation. */
    marks?: { line: string; label: Translations }[]
    /** Shown at the last click, in the responsible actor's colour. */
    answer?: { actor: SymbolName; words: Translations; label: Translations }
    /** Shows a Deployment with all its labels at once, and then that no line picks a machine. */
    drawn?: boolean
  }>(),
  { marks: () => [] },
)

const files = import.meta.glob<string>('../snippets/*.yaml', { query: '?raw', import: 'default', eager: true })
const problem = describeSnippetProblem('MarkedFile', props, files)

const localize = (words: Translations) => words[getDeckLanguage()] ?? words.en
const marks = problem ? [] : props.marks
const drawnMarks = marks.map(mark => ({
  line: mark.line,
  label: localize(mark.label) ?? '',
  isFallback: !(getDeckLanguage() in mark.label),
}))
const count = props.marks.length + (props.answer ? 1 : 0)
const clicks = useSteps(props.drawn ? 0 : count)
const isSinglePagePrint = useSinglePagePrint()
const step = computed(() => (isSinglePagePrint.value ? count + 1 : clicks.value))

const RE_INDENT = /^\s*(?:- )?/
const findMark = (text: string) => marks.findIndex(({ line }) => text.replace(RE_INDENT, '').startsWith(line))

const file = files[`../snippets/${props.of}`] ?? ''
const lines = computed(() =>
  file
    .trimEnd()
    .split('\n')
    .map(text => {
      const at = findMark(text)
      // Split out the YAML keys, which are shown in bold.
      return {
        at,
        pieces: text.split(/([\w-]+:)(?= |$)/),
        label: at < 0 ? undefined : localize(props.marks[at]!.label),
      }
    }),
)
</script>

<template>
  <SceneProblem v-if="problem" title="<MarkedFile>" :problem />
  <SteppedIllustration
    v-else-if="drawn"
    name="MarkedFile"
    :frames="drawYourGoal(getDeckLanguage(), file, drawnMarks)"
  />
  <div v-else class="marked-file takes-height" :class="{ marked: step > 0, short: lines.length <= 10 }">
    <pre><code><span
      v-for="({ at, pieces, label }, index) of lines" :key="index" class="line"
      :class="{ now: at >= 0 && at + 1 === step, past: at >= 0 && at + 1 < step }"
    ><template v-for="(piece, nth) of pieces" :key="nth"><b v-if="nth % 2">{{ piece }}</b><template v-else>{{ piece }}</template></template>{{ '\n' }}<i v-if="label" class="label" :aria-hidden="at >= step">{{ label }}</i></span></code></pre>
    <p
      v-if="answer"
      class="answer"
      :class="{ ahead: step <= marks.length }"
      :style="{ '--hue': `var(--actor-${answer.actor})`, '--on': `var(--actor-${answer.actor}-ink)` }"
    >
      <ActorSymbol :name="answer.actor" plain :size="24" /> <span>{{ localize(answer.words) }}</span> <b>{{
        localize(answer.label)
      }}</b>
    </p>
  </div>
</template>

<style>
.slidev-layout.podium .marked-file pre {
  margin: 0;
  padding: 10px 0;
  border-radius: var(--radius);
  background: var(--raised);
  font-size: 19px;
  line-height: 26.5px;
}

/* Short files get larger type. */
.slidev-layout.podium .marked-file.short pre {
  font-size: 24px;
  line-height: 34px;
}

.marked-file.short .label {
  line-height: 34px;
}

.podium.picture .slide-aside:has(> .marked-file) {
  justify-content: flex-start;
}

.marked-file .line {
  position: relative;
  display: block;
  padding-inline: 20px 150px;
  transition:
    color var(--motion) var(--ease),
    background-color var(--motion) var(--ease);
}

.marked-file .line b {
  font-weight: 680;
}

.marked-file.marked .line:not(.now, .past) {
  color: var(--ink-soft);
}

.marked-file.marked .line:not(.now, .past) b {
  font-weight: inherit;
}

/* The user wrote these lines, so they have kubectl's colour. */
.marked-file .line.past {
  background: var(--actor-kubectl-soft);
}

.marked-file .line.now {
  background: var(--actor-kubectl);
  color: var(--actor-kubectl-ink);
}

.marked-file .label {
  position: absolute;
  top: 0;
  inset-inline-end: 16px;
  font: 680 22px/26.5px var(--font-sans);
  letter-spacing: -0.01em;
  user-select: none;
}

.marked-file .line:not(.now, .past) .label,
.marked-file .answer.ahead {
  visibility: hidden;
}

.slidev-layout.podium .marked-file .answer {
  display: flex;
  align-items: center;
  gap: 10px;
  margin: 10px 0 0;
  padding: 8px 16px 8px 20px;
  border-radius: var(--radius);
  background: var(--hue);
  color: var(--on);
  font-size: 22px;
  font-weight: 600;
  line-height: 28px;
  letter-spacing: -0.01em;
}

.marked-file .answer b {
  margin-inline-start: auto;
}
</style>

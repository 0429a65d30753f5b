<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import ActorSymbol from '../packages/client/src/slide/ActorSymbol.vue'
import { getDeckLanguage } from '../packages/client/src/slide/deck-language.ts'
import { useCaptions } from '../packages/client/src/slide/useCaptions.ts'
import { useMessages } from '../packages/client/src/slide/useMessages.ts'
import { useSinglePagePrint } from '../packages/client/src/slide/useSinglePagePrint.ts'
import { useSteps } from '../packages/client/src/slide/useSteps.ts'
import { describeSnippetProblem } from '../packages/kubernetes/src/slide/snippet-problem.ts'
import { isRealCluster } from '../packages/live/src/ui/host-connection.ts'
import { needsSecondLine } from '../packages/scenes/src/illustration/frame-parts.ts'
import SceneProblem from '../packages/scenes/src/player/SceneProblem.vue'
import { describeEffects } from '../talk/components/lab/describe-effects.ts'
import { fitTerminal } from '../talk/components/lab/fit-terminal.ts'
import LabDiagram from '../talk/components/lab/LabDiagram.vue'
import { LAB_SESSIONS } from '../talk/components/lab/sessions.ts'

/**
 * A terminal session with one command per click. The first is shown before it runs, so the audience can predict its
 * output.
 */
const props = defineProps<{
  /** Name of a file in snippets/, without `.console`. */
  of: string
}>()

const files = import.meta.glob<string>('../snippets/*.console', { query: '?raw', import: 'default', eager: true })
const problem = computed(() => describeSnippetProblem('TerminalSession', props, files))

interface Exchange {
  command: string
  answer: string[]
}

/** Lines that start with `$` are commands. The lines after them are output. */
const exchanges = computed(() =>
  (files[`../snippets/${props.of}.console`] ?? '')
    .trimEnd()
    .split('\n')
    .reduce<Exchange[]>((found, line) => {
      const last = found.at(-1)
      if (line.startsWith('$ ') || !last) found.push({ command: line.replace(/^\$ /, ''), answer: [] })
      else last.answer.push(line)
      return found
    }, []),
)

const t = useMessages('illustrations.lab')
const captions = useCaptions(`TerminalSession/${props.of}`)
const caption = computed(() => captions.value?.[0] ?? (t.has(`captions.${props.of}`) ? t(`captions.${props.of}`) : ''))
const hasLongCaption = computed(() => needsSecondLine(caption.value))
const session = computed(() => LAB_SESSIONS[props.of])
const executedCount = useSteps(exchanges.value.length)
const isSinglePagePrint = useSinglePagePrint()
/**
 * The command that the cluster view illustrates. In print, where all have run, it is the first, which has the most
 * effects.
 */
const currentCommand = computed(() => (isSinglePagePrint.value ? 1 : executedCount.value))
/** In a long lab session, only the latest command keeps its output, so that the type can be larger. */
const isCollapsed = computed(
  () => session.value !== undefined && exchanges.value.flatMap(({ answer }) => answer).length > 8,
)
/** Returns what the terminal shows after `count` commands have run. */
function getScreen(count: number): Exchange[] {
  if (isSinglePagePrint.value) return exchanges.value
  return exchanges.value.slice(0, Math.max(1, count)).map(({ command, answer }, at) => ({
    command,
    answer: at >= count || (isCollapsed.value && at < count - 1) ? [] : answer,
  }))
}
const terminalStyle = computed(() => {
  const screens = exchanges.value.map((_, at) =>
    getScreen(at + 1).flatMap(({ command, answer }) => [`$ ${command}`, ...answer]),
  )
  // A lab session shares its height with the diagram and the caption.
  const height = session.value ? 254 : caption.value ? 372 : 416
  const { fontSize, lineHeight } = fitTerminal(screens, hasLongCaption.value ? height - 20 : height)
  return { fontSize: `${fontSize}px`, lineHeight: `${lineHeight}px` }
})
/** When presenting with a real cluster, the commands are typed there. */
const RealClusterOverlay = isRealCluster
  ? defineAsyncComponent(() => import('../packages/live/src/ui/ClusterOverlay.vue'))
  : undefined
const acts = computed(() => session.value?.acts[currentCommand.value - 1])
const isAnswerRevealed = computed(() => isSinglePagePrint.value || executedCount.value > 0)
/** Choices stay until the second command runs. Then, and in print, a caption states the answer. */
const hasChoices = computed(() => session.value?.choices && !isSinglePagePrint.value && executedCount.value < 2)
</script>

<template>
  <SceneProblem v-if="problem" title="<TerminalSession>" :problem />
  <div v-else class="terminal-session takes-height" :class="{ 'long-captions': hasLongCaption }">
    <LabDiagram
      v-if="session"
      :said="acts ? describeEffects(acts, getDeckLanguage()) : {}"
      :pods="acts?.pods ?? session.before"
      :language="getDeckLanguage()"
    >
      <template #symbol="{ actor, x, y }">
        <ActorSymbol as="g" :name="actor" plain :size="18" :x :y />
      </template>
    </LabDiagram>
    <div class="terminal" :style="terminalStyle">
      <template v-for="({ command, answer }, at) of getScreen(executedCount)" :key="at">
        <pre class="command" :class="{ now: at + 1 === Math.max(1, currentCommand) }"><code>{{ command }}</code></pre>
        <pre
          v-if="answer.length"
          class="answer"
        ><code><span v-for="(line, nth) of answer" :key="nth" :class="{ blank: !line }">{{ `${line}\n` }}</span></code></pre>
      </template>
    </div>
    <ol v-if="session && hasChoices" class="lab-choices">
      <li
        v-for="(choice, at) of session.choices"
        :key="choice"
        :class="{ right: isAnswerRevealed && at === session.right }"
      >
        {{ t(`choices.${of}.${choice}`) }}
      </li>
    </ol>
    <p v-else-if="caption && isAnswerRevealed" class="lab-caption step-caption">{{ caption }}</p>
    <component :is="RealClusterOverlay" v-if="RealClusterOverlay" :name="`session ${of}`" />
  </div>
</template>

<style>
.podium .terminal-session {
  position: relative;
  display: flex;
  flex-direction: column;
  gap: 8px;
  height: 434px;
  padding-top: 12px;
}

/* The gaps give up 8 of the 28 px that a caption's second line takes. */
.podium .terminal-session.long-captions {
  gap: 4px;
}

/* 80 columns at 18 px fill the text width, so the background extends into the margins. */
.podium .terminal-session .terminal {
  flex: 1;
  min-height: 0;
  margin-inline: -16px;
  overflow: hidden;
  border-radius: var(--radius);
  background: var(--raised);
}

.slidev-layout.podium .terminal-session pre {
  margin: 0;
  padding: 0 16px;
  font-size: inherit;
  line-height: inherit;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.slidev-layout.podium .terminal-session .command {
  padding-block: 1px;
  background: var(--actor-kubectl-soft);
  font-weight: 650;
}

.slidev-layout.podium .terminal-session .command.now {
  background: var(--actor-kubectl);
  color: var(--actor-kubectl-ink);
}

.podium .terminal-session .command::before {
  content: '$ ';
}

.podium .terminal-session .answer span {
  display: block;
}

.podium .terminal-session .answer .blank {
  height: 10px;
}

.slidev-layout.podium .terminal-session .lab-caption {
  margin-top: 0;
}

.slidev-layout.podium .lab-choices {
  display: flex;
  gap: 12px;
  counter-reset: choice;
}

.slidev-layout.podium .lab-choices li {
  display: flex;
  flex: 1;
  align-items: center;
  margin: 0;
  padding: 8px 16px;
  border: var(--line-weight) solid var(--line-strong);
  border-radius: var(--radius);
  font-size: 20px;
  line-height: 28px;
}

/* A, B and C are pods, so choices have lowercase letters. */
.slidev-layout.podium .lab-choices li::before {
  content: counter(choice, lower-alpha);
  counter-increment: choice;
  flex: none;
  width: 32px;
  height: 32px;
  margin: 0 12px 0 0;
  border: 2px solid;
  border-radius: 50%;
  font-size: 20px;
  line-height: 28px;
  text-align: center;
  color: inherit;
  font-weight: 700;
}

.slidev-layout.podium .lab-choices .right {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--paper);
}

.slidev-layout.podium .lab-choices .right::before {
  content: '✓';
}
</style>

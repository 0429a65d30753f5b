<script setup lang="ts">
import type { ClusterClient } from './cluster-client.ts'
import type { FormatMessage } from './i18n.ts'
import { computed, ref, useTemplateRef, watch } from 'vue'

/** Tab completion for touch screens: tappable words and an Enter button, so that no keyboard is needed. */
const props = defineProps<{ typed: string; ask: ClusterClient['ask']; t: FormatMessage }>()
const emit = defineEmits<{ put: [line: string]; enter: [] }>()

/** Listed first, in this order. */
const COMMON_WORDS = [
  ...[
    'kubectl',
    'get',
    'pods',
    'curl',
    'stop',
    'start',
    'scale',
    'delete',
    'run',
    'describe',
    'events',
    'logs',
    'rollout',
    'deployments',
    'deployment',
    'services',
    'nodes',
    'drain',
    'label',
  ],
  ...['--replicas=', '--image=', '--types=', '--overwrite', '--ignore-daemonsets', '--labels=', '--show-labels'],
]
const getRank = (word: string) => (COMMON_WORDS.includes(word) ? COMMON_WORDS.indexOf(word) : COMMON_WORDS.length)
/** A command with its target, after which flags can follow. */
const RE_ACCEPTS_FLAGS = /^\s*(?:k|kubectl)\s+\S+\s+\S.*\s$/
/** kubectl has no completions for numbers. */
const REPLICA_COUNTS = ['1', '2', '3', '4', '5']

const completions = ref<readonly string[]>([])
const row = useTemplateRef('row')
async function getCompletions(typed: string): Promise<string[]> {
  if (typed.includes('\n')) return []
  if (typed.endsWith('--replicas=')) return REPLICA_COUNTS.map(number => `--replicas=${number}`)
  const lines = RE_ACCEPTS_FLAGS.test(typed) ? [typed, `${typed}--`] : [typed]
  const words = await Promise.all(lines.map(line => props.ask('complete', line)))
  return words.flat().filter(word => !typed.split(/[\s=]/).includes(word.replace(/=$/, '')))
}

watch(
  () => props.typed,
  async typed => {
    const words = await getCompletions(typed)
    if (typed !== props.typed) return
    completions.value = words.toSorted((a, b) => getRank(a) - getRank(b))
    row.value?.scrollTo({ left: 0 })
  },
  { immediate: true },
)

/** Labels omit the flag that is already typed: `5` after `--replicas=`. */
const suggestions = computed(() =>
  completions.value.map(word => ({ word, label: word.replace(/^--[\w-]+=(?=.)/, '') })),
)

function insertWord(word: string) {
  const line = props.typed.replace(/\S*$/, '') + word
  emit('put', /[=/]$/.test(word) ? line : `${line} `)
}
</script>

<template>
  <div class="tap-words" @mousedown.prevent @click.stop>
    <div ref="row" class="row">
      <button v-for="{ word, label } of suggestions" :key="word" type="button" @click="insertWord(word)">
        {{ label }}
      </button>
    </div>
    <button v-if="typed.trim()" type="button" class="enter" :aria-label="t('enter')" @click="emit('enter')">⏎</button>
  </div>
</template>

<style scoped>
.tap-words {
  display: flex;
  flex: none;
  gap: 8px;
  margin: 0 -4px;
}

.row {
  display: flex;
  flex: 1;
  gap: 6px;
  min-width: 0;
  overflow: auto hidden;
  scrollbar-width: none;
}

.tap-words button {
  position: static;
  flex: none;
  min-width: 44px;
  height: 44px;
  padding: 0 12px;
  border: 1px solid #7d8897;
  border-radius: 6px;
  background: none;
  color: inherit;
  font: 500 15px/1 var(--font-mono);
}

.tap-words .enter {
  border-color: #f4f3ef;
  background: #f4f3ef;
  color: #1a1f26;
  font-size: 18px;
}
</style>

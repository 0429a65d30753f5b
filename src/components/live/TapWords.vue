<script setup lang="ts">
import type { LiveCluster } from './clusterClient.ts'
import type { Say } from './words.ts'
import { computed, ref, useTemplateRef, watch } from 'vue'

/** On a phone, what Tab offers elsewhere: words to tap, and Enter. The keyboard may stay away. */
const props = defineProps<{ typed: string, ask: LiveCluster['ask'], say: Say }>()
const emit = defineEmits<{ put: [line: string], enter: [] }>()

/** Those that people want most come first. */
const often = [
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
const rank = (word: string) => often.includes(word) ? often.indexOf(word) : often.length
/** A command and what it is about: options may follow. */
const isWhole = /^\s*(?:k|kubectl)\s+\S+\s+\S.*\s$/
/** A number has no other words. */
const numbers = ['1', '2', '3', '4', '5']

const offered = ref<readonly string[]>([])
const row = useTemplateRef('row')
async function wordsFor(typed: string): Promise<string[]> {
  if (typed.includes('\n'))
    return []
  if (typed.endsWith('--replicas='))
    return numbers.map(number => `--replicas=${number}`)
  const lines = isWhole.test(typed) ? [typed, `${typed}--`] : [typed]
  const words = await Promise.all(lines.map(line => props.ask('complete', line)))
  return words.flat().filter(word => !typed.split(/[\s=]/).includes(word.replace(/=$/, '')))
}

watch(() => props.typed, async (typed) => {
  const words = await wordsFor(typed)
  if (typed !== props.typed)
    return
  offered.value = words.toSorted((a, b) => rank(a) - rank(b))
  row.value?.scrollTo({ left: 0 })
}, { immediate: true })

/** Of what the last word has already, only the rest needs to be read: after `--replicas=`, `5`. */
const shown = computed(() => offered.value.map(word => ({ word, says: word.replace(/^--[\w-]+=(?=.)/, '') })))

function take(word: string) {
  const line = props.typed.replace(/\S*$/, '') + word
  emit('put', /[=/]$/.test(word) ? line : `${line} `)
}
</script>

<template>
  <div class="tap-words" @mousedown.prevent @click.stop>
    <div ref="row" class="row">
      <button v-for="{ word, says } of shown" :key="word" type="button" @click="take(word)">
        {{ says }}
      </button>
    </div>
    <button v-if="typed.trim()" type="button" class="enter" :aria-label="say('enter')" @click="emit('enter')">
      ⏎
    </button>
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

<script setup lang="ts">
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import { QrCode } from '#client/widgets'
import TextWithCode from './TextWithCode.vue'

/** A printable list of the exercises with QR codes. They use the page's own URL, so they work on any host. */
defineProps<{ tasks: readonly PageExercise[]; t: FormatExerciseMessage }>()

const pageUrl = location.href.replace(/#.*/, '')
const displayUrl = pageUrl.replace(/^https?:\/\//, '').replace(/index\.html$/, '')
const print = () => window.print()
</script>

<template>
  <main class="task-sheet-page practice-sheet">
    <p class="ways">
      <a class="text-link" href="#tasks">{{ t('all') }}</a>
      <button type="button" class="page-button" @click="print">
        {{ t('print') }}
      </button>
    </p>
    <h1>{{ t('practise') }}</h1>
    <p>{{ t('scan', { address: displayUrl }) }}</p>
    <ol>
      <li v-for="({ id, title, story, goal }, at) of tasks" :key="id">
        <QrCode :address="`${pageUrl}#task/${encodeURIComponent(id)}`" />
        <span class="tick" />
        <div>
          <b>{{ at + 1 }}. {{ title || goal }}</b>
          <p><TextWithCode :text="`${story} ${title ? goal : ''}`" /></p>
          <p class="who">
            {{ t('who') }}
          </p>
        </div>
      </li>
    </ol>
  </main>
</template>

<style scoped>
.task-sheet-page {
  box-sizing: border-box;
  max-width: 760px;
  margin: auto;
  padding: 24px;
  font: 400 15px/21px var(--font-sans);
  text-wrap: pretty;
}

.ways {
  display: flex;
  justify-content: space-between;
  align-items: center;
  margin-bottom: 20px;
}

p,
ol {
  margin: 0;
  padding: 0;
}

h1 {
  margin: 0;
  font-size: 30px;
  font-weight: 680;
  line-height: 36px;
}

ol {
  margin-top: 14px;
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: 66px 16px 1fr;
  gap: 0 14px;
  padding: 10px 0;
  border-top: 1px solid var(--line);
  break-inside: avoid;
}

b {
  font-size: 17px;
  font-weight: 640;
}

.tick {
  width: 14px;
  height: 14px;
  margin-top: 3px;
  border: 1.5px solid var(--ink);
  border-radius: 2px;
}

.who {
  display: flex;
  gap: 8px;
  align-items: end;
  color: var(--ink-soft);
}

.who::after {
  flex: 1;
  height: 18px;
  border-bottom: 1px solid var(--line-strong);
  content: '';
}

@media print {
  .ways {
    display: none;
  }

  .task-sheet-page {
    max-width: none;
    padding: 0;
    color: #000;
    font-size: 9.5pt;
    line-height: 12.5pt;
  }

  b {
    font-size: 10.5pt;
  }

  li {
    grid-template-columns: 54px 14px 1fr;
    padding: 6px 0;
  }
}
</style>

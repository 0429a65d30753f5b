<script setup lang="ts">
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import { computed } from 'vue'
import { resetProgress, solvedIds } from './progress.ts'
import TextWithCode from './TextWithCode.vue'

/** Lists all exercises with the learner's progress. */
const props = defineProps<{
  tasks: readonly PageExercise[]
  /** An ID from the URL that matches no exercise. */
  unknown?: string
  language: string
  t: FormatExerciseMessage
}>()

const numbered = computed(() =>
  props.tasks.map((task, index) => ({ ...task, number: index + 1, isSolved: solvedIds.value.includes(task.id) })),
)
const parts = computed(() =>
  [...new Set(props.tasks.map(({ part }) => part))].map(name => ({
    name,
    tasks: numbered.value.filter(({ part }) => part === name),
  })),
)
const solvedCount = computed(() => numbered.value.filter(({ isSolved }) => isSolved).length)
/** The first unsolved exercise after the last solved one. Skipped ones come at the end. */
const next = computed(() => {
  const last = numbered.value.findLastIndex(({ isSolved }) => isSolved)
  return (
    numbered.value.find(({ isSolved, number }) => !isSolved && number > last) ??
    numbered.value.find(({ isSolved }) => !isSolved)
  )
})

/** The site build sets these, because only it knows where the other pages are. */
const siteLinks = ['home', 'slides'].flatMap(name => {
  const url = document.querySelector<HTMLMetaElement>(`meta[name="podium-${name}"]`)?.content
  // Without a server, a folder's URL opens a file listing.
  return url ? [{ name, url: location.protocol === 'file:' ? `${url}index.html` : url }] : []
})

function confirmReset() {
  // eslint-disable-next-line no-alert
  if (confirm(props.t('confirm-reset'))) resetProgress(props.tasks.map(({ id }) => id))
}
</script>

<template>
  <main class="task-list practice-list">
    <nav v-if="siteLinks.length">
      <a v-for="{ name, url } of siteLinks" :key="name" :href="url">{{ t(name) }}</a>
    </nav>
    <h1>{{ t('practise') }}</h1>
    <p class="what">
      {{ unknown ? t('unknown', { id: unknown }) : t('what', { count: tasks.length }) }}
    </p>
    <div class="go">
      <div v-if="next">
        <span>{{ solvedCount ? t('here', { done: solvedCount, count: tasks.length }) : t('first') }}</span>
        <strong>{{ next.title || next.goal }}</strong>
        <span><TextWithCode :text="next.story" /></span>
      </div>
      <div v-else>
        <span>{{ t('all-solved', { count: tasks.length }) }}</span>
        <strong>{{ t('everyone') }}</strong>
        <span>{{ t('own') }}</span>
      </div>
      <a :href="next ? `#task/${next.id}` : '#'">{{ t(solvedCount ? 'go-on' : 'start') }}</a>
    </div>
    <div class="parts">
      <section v-for="part of parts" :key="part.name">
        <h2>{{ part.name }}</h2>
        <ol>
          <li v-for="{ id, title, goal, number, isSolved } of part.tasks" :key="id">
            <a :href="`#task/${id}`" :class="{ now: id === next?.id }">
              <svg v-if="isSolved" viewBox="0 0 28 28" role="img" :aria-label="t('solved', { title: '' })">
                <circle cx="14" cy="14" r="14" />
                <path d="M8.5 14.5l3.7 3.7L19.5 10.5" />
              </svg>
              <span v-else class="number">{{ number }}</span>
              <span>{{ title || goal }}</span>
            </a>
          </li>
        </ol>
      </section>
    </div>
    <p class="foot">
      <a href="#">{{ t('free') }}</a>
      <a href="#sheet">{{ t('sheet') }}</a>
      <button type="button" class="text-button" @click="confirmReset">{{ t('reset') }}</button>
    </p>
  </main>
</template>

<style scoped>
.task-list {
  box-sizing: border-box;
  width: auto;
  max-width: 1160px;
  padding: 32px 24px;
  font: 400 18px/26px var(--font-sans);
  text-wrap: pretty;
}

nav {
  display: flex;
  gap: 24px;
  margin-bottom: 16px;
}

h1 {
  margin: 0;
  font-size: clamp(32px, 5vw, 44px);
  line-height: 1.1;
  letter-spacing: -0.035em;
}

.what {
  margin: 6px 0 24px;
  color: var(--ink-soft);
  font-size: 20px;
}

.go {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 24px;
  align-items: center;
  justify-content: space-between;
  margin-bottom: 26px;
  padding: 18px 20px;
  border: 1.5px solid var(--ink);
  border-radius: var(--radius);
}

.go div {
  flex: 1 1 260px;
}

.go span {
  color: var(--ink-soft);
}

.go strong {
  display: block;
  font-size: 24px;
  line-height: 30px;
  letter-spacing: -0.02em;
}

.parts {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
  gap: 28px;
}

h2 {
  margin: 0;
  padding-bottom: 8px;
  border-bottom: 1.5px solid var(--ink);
  font-size: 19px;
  font-weight: 640;
  line-height: 26px;
  letter-spacing: -0.01em;
}

ol {
  margin: 0;
  padding: 0;
  list-style: none;
}

li a {
  display: flex;
  gap: 12px;
  align-items: center;
  min-height: 48px;
  border-bottom: 1px solid var(--line);
  font-size: 17px;
  line-height: 21px;
  text-decoration: none;
}

li a:hover {
  background: var(--raised);
}

.now {
  font-weight: 640;
}

.number,
svg {
  flex: none;
  box-sizing: border-box;
  width: 28px;
  height: 28px;
}

.number {
  display: inline-grid;
  place-items: center;
  border: 1.5px solid var(--line-strong);
  border-radius: 50%;
  font: 620 14px/1 var(--font-sans);
}

svg {
  fill: var(--ink);
}

path {
  fill: none;
  stroke: var(--paper);
  stroke-width: 2.6;
  stroke-linecap: round;
  stroke-linejoin: round;
}

.foot {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 32px;
  margin: 26px 0 0;
}
</style>

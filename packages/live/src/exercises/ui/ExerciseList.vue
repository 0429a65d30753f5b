<script setup lang="ts">
import type { FormatExerciseMessage } from './i18n.ts'
import type { SiteExercises } from './useSiteExercises.ts'
import { computed } from 'vue'
import { resetProgress } from '#client/site'
import SolvedIcon from './SolvedIcon.vue'
import TextWithCode from './TextWithCode.vue'

/** Lists the site's exercises with the learner's progress. */
const props = defineProps<{
  site: SiteExercises
  /** An ID from the URL that matches no exercise. */
  unknown?: string | undefined
  t: FormatExerciseMessage
}>()

const { groups, listed, isSolved, getLessonUrl } = props.site
const count = computed(() => listed.value.length)
const numbers = computed(() => new Map(listed.value.map(({ id }, index) => [id, index + 1])))
const solvedCount = computed(() => listed.value.filter(({ id }) => isSolved(id)).length)
/** The first unsolved exercise after the last solved one. Skipped ones come at the end. */
const next = computed(() => {
  const later = listed.value.slice(listed.value.findLastIndex(({ id }) => isSolved(id)) + 1)
  return [...later, ...listed.value].find(({ id }) => !isSolved(id))
})

function confirmReset() {
  // oxlint-disable-next-line no-alert
  if (confirm(props.t('confirm-reset'))) resetProgress()
}
</script>

<template>
  <main class="task-list practice-list">
    <h1>{{ t('practise') }}</h1>
    <p class="what">
      {{ unknown ? t('unknown', { id: unknown }) : t('what', { count }) }}
    </p>
    <div v-if="count" class="go">
      <div v-if="next">
        <span>{{ solvedCount ? t('here', { done: solvedCount, count }) : t('first') }}</span>
        <strong>{{ next.title || next.goal }}</strong>
        <span><TextWithCode :text="next.story" /></span>
      </div>
      <div v-else>
        <span>{{ t('all-solved', { count }) }}</span>
        <strong>{{ t('everyone') }}</strong>
        <span>{{ t('own') }}</span>
      </div>
      <a class="page-button primary" :href="next ? `#task/${next.id}` : '#'">{{
        t(solvedCount ? 'go-on' : 'start')
      }}</a>
    </div>
    <div class="parts">
      <section v-for="({ title: heading, unit, exercises }, index) of groups" :key="index">
        <h2>
          <a v-if="unit" class="text-link" :href="getLessonUrl(unit)">{{ heading }}</a>
          <template v-else>{{ heading }}</template>
        </h2>
        <ol>
          <li v-for="{ id, title, goal } of exercises" :key="id">
            <a :href="`#task/${id}`" :class="{ now: id === next?.id }">
              <span v-if="isSolved(id)" class="solved" role="img" :aria-label="t('solved', { title: '' })"
                ><SolvedIcon
              /></span>
              <span v-else class="number">{{ numbers.get(id) }}</span>
              <span>{{ title || goal }}</span>
            </a>
          </li>
        </ol>
      </section>
    </div>
    <p class="foot">
      <a class="text-link" href="#">{{ t('free') }}</a>
      <a class="text-link" href="#sheet">{{ t('sheet') }}</a>
      <button type="button" class="text-link" @click="confirmReset">{{ t('reset') }}</button>
    </p>
  </main>
</template>

<style scoped>
.task-list {
  box-sizing: border-box;
  max-width: 1160px;
  margin: auto;
  padding: 32px 24px;
  font: 400 18px/26px var(--font-sans);
  text-wrap: pretty;
}

h1 {
  margin: 0;
  font-size: clamp(32px, 5vw, 44px);
  font-weight: 680;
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
  grid-template-columns: repeat(auto-fill, minmax(min(100%, 300px), 1fr));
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
  color: inherit;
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
.solved {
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

.foot {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 32px;
  margin: 26px 0 0;
}
</style>

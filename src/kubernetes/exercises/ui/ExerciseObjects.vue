<script setup lang="ts">
import type { ObjectSummary } from '../types.ts'
import type { FormatExerciseMessage } from './i18n.ts'

/** The objects that an exercise is about, with their current state. */
defineProps<{ objects: readonly ObjectSummary[]; isOpen: boolean; t: FormatExerciseMessage }>()
</script>

<template>
  <details class="exercise-objects" :open="isOpen">
    <summary>{{ t('objects', { count: objects.length }) }}</summary>
    <ul>
      <li v-for="({ kind, name, letter, fields }, index) of objects" :key="index">
        <p>{{ kind }} {{ letter }} <b>{{ name }}</b></p>
        <dl>
          <div v-for="[field, value] of fields" :key="field">
            <dt>{{ field }}</dt>
            {{ ' ' }}
            <dd>{{ value }}</dd>
          </div>
        </dl>
      </li>
    </ul>
  </details>
</template>

<style scoped>
details {
  font: 400 14px/20px var(--font-sans);
  overflow-wrap: anywhere;
}

summary {
  padding: 6px 0;
  font-size: 16px;
  font-weight: 620;
  cursor: pointer;
}

ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(270px, 1fr));
  gap: 0 20px;
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  padding: 6px 0;
  border-top: 1px solid var(--line);
}

p,
dl,
dd {
  margin: 0;
}

dl {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
}

dt,
dd {
  display: inline;
}

dt {
  color: var(--ink-soft);
}

b,
dd {
  font-family: var(--font-mono);
  font-size: 13px;
}
</style>

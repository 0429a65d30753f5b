<script setup lang="ts">
import type { ObjectSummary } from '../types.ts'
import type { FormatExerciseMessage } from './i18n.ts'
import CommandButton from './CommandButton.vue'

/** The objects that an exercise is about, with their current state. */
defineProps<{ objects: readonly ObjectSummary[]; t: FormatExerciseMessage }>()
const emit = defineEmits<{ put: [text: string] }>()
</script>

<template>
  <div class="exercise-objects">
    <p v-if="!objects.length" class="note">{{ t('no-objects') }}</p>
    <p v-else-if="objects.some(object => object.inspectCommand)" class="note">{{ t('uninspected') }}</p>
    <ul>
      <li v-for="({ kind, name, letter, fields, inspectCommand }, index) of objects" :key="index">
        <p>{{ kind }} {{ letter }} <b>{{ name }}</b></p>
        <CommandButton v-if="inspectCommand" :command="inspectCommand" @click="emit('put', inspectCommand)" />
        <dl v-else>
          <div v-for="[field, value] of fields" :key="field">
            <dt>{{ field }}</dt>
            {{ ' ' }}
            <dd>{{ value }}</dd>
          </div>
        </dl>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.exercise-objects {
  font: 400 14px/20px var(--font-sans);
  overflow-wrap: anywhere;
}

.note {
  padding-top: 6px;
  color: var(--ink-soft);
}

ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(100%, 420px), 1fr));
  gap: 0 20px;
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  padding: 6px 0;
  border-bottom: 1px solid var(--line);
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

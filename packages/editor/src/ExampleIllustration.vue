<script setup lang="ts">
import { translate } from './i18n.ts'

/** An illustration of the example lesson and its slides. */
interface Part {
  title: string
  seen: string[]
  said?: string
}

function getParagraph(key: string): Part {
  return { title: translate(`${key}.title`), seen: [translate(`${key}.text`)], said: translate(`${key}.notes`) }
}

const shown: Part[] = [
  getParagraph('preview.intro'),
  { title: translate('preview.summary.title'), seen: translate('preview.summary.items').split('\n') },
  getParagraph('preview.experiment'),
]
</script>

<template>
  <div class="empty-picture" aria-hidden="true">
    <article>
      <template v-for="{ title, seen, said } of shown" :key="title">
        <h2>{{ title }}</h2>
        <p v-if="said"><mark>{{ seen[0] }}</mark> {{ said }}</p>
        <ul v-else>
          <li v-for="item of seen" :key="item">
            <mark>{{ item }}</mark>
          </li>
        </ul>
      </template>
    </article>
    <div v-for="{ title, seen, said } of shown" :key="title" class="mini">
      <b>{{ title }}</b>
      <span v-if="said">{{ seen[0] }}</span>
      <ul v-else>
        <li v-for="item of seen" :key="item">
          {{ item }}
        </li>
      </ul>
    </div>
  </div>
</template>

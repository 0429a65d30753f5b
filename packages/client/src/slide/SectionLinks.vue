<script setup lang="ts">
import type { SectionList } from './title-slide.ts'
import { computed } from 'vue'
import { useNav } from './client.ts'
import { getFrontmatter } from './frontmatter.ts'

/** Links to other dividers. */
const props = defineProps<{ items: SectionList['items']; isNumbered: boolean }>()

const { slides, go, router } = useNav()
const links = computed(() =>
  props.items.map(item => {
    const no = slides.value.find(slide => getFrontmatter(slide).routeAlias === item.alias)?.no ?? 1
    return { ...item, no, href: router.resolve({ path: `/${no}` }).href }
  }),
)
</script>

<template>
  <div v-for="{ number, title, no, href } of links" :key="number" class="section-row">
    <p v-if="isNumbered">
      {{ number }}
    </p>
    <p>
      <a :href @click.prevent.stop="go(no)">{{ title }}</a>
    </p>
  </div>
</template>

<script setup lang="ts">
import { useSlideContext } from './client.ts'
import { useByline } from './useByline.ts'

/** The authors, their affiliations and the date. Lines break between names. */
const { $frontmatter } = useSlideContext()
const { authors, date } = useByline()
</script>

<template>
  <p class="cover-imprint">
    <b v-if="authors.length > 0">
      <template v-for="(name, index) of authors" :key="index">
        {{ index > 0 ? ' ' : '' }}<span class="author">{{ index < authors.length - 1 ? `${name},` : name }}</span>
      </template>
    </b>
    <span v-if="$frontmatter.affiliations">{{ [$frontmatter.affiliations].flat().join(' · ') }}</span>
    <span v-if="date" class="date">{{ date }}</span>
    <span v-if="$frontmatter.credit">{{ $frontmatter.credit }}</span>
  </p>
</template>

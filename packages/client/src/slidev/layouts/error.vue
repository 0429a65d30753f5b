<script setup lang="ts">
import { useMessages } from '../../slide/useMessages.ts'

const t = useMessages('status')
</script>

<template>
  <div class="slide-error">{{ t('slide-failed') }}</div>
</template>

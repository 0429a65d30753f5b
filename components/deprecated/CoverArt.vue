<script setup lang="ts">
/** Deprecated: covers no longer have generated art, so this shows nothing. */
defineOptions({ inheritAttrs: false })
</script>

<template>
  <i hidden />
</template>

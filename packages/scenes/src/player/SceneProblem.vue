<script setup lang="ts">
/** Shows the author an error in place of a scene. Exports report it as a warning. */
defineProps<{ title: string; problem: string }>()
</script>

<template>
  <div class="problem" role="alert" :data-slide-error="`${title} ${problem}`">
    <div class="what">
      {{ title }}
    </div>
    <div>{{ problem }}</div>
  </div>
</template>

<style scoped>
.problem {
  box-sizing: border-box;
  width: 100%;
  max-width: 868px;
  padding: 16px 20px;
  border: var(--line-weight) solid var(--failure);
  border-radius: var(--radius);
  background: var(--failure-soft);
  color: var(--ink);
  font-size: 18px;
  line-height: 1.4;
  overflow-wrap: anywhere;
}

.what {
  font-weight: 680;
}
</style>

<script setup lang="ts">
import { translate } from './i18n.ts'

/** Stands in for a scene, which needs the simulator. */
defineProps<{ lines: string[] }>()
</script>

<template>
  <div class="missing-scene">
    <strong>{{ translate('scene-placeholder') }}</strong>
    <div class="lines">
      <div v-for="(line, index) of lines" :key="index">
        {{ line }}
      </div>
    </div>
    <span>{{ translate('scene-unavailable') }}</span>
  </div>
</template>

<style scoped>
.missing-scene {
  display: flex;
  box-sizing: border-box;
  flex-direction: column;
  justify-content: center;
  gap: 18px;
  width: 100%;
  height: 100%;
  padding: 20px 36px;
  border: 2px dashed var(--line-strong);
  border-radius: 10px;
  color: var(--ink-soft);
  font-size: 20px;
  text-align: start;
}

strong {
  color: var(--ink);
  font-size: 26px;
}

.lines > div {
  overflow: hidden;
  color: var(--ink);
  font: 500 20px/30px var(--font-mono);
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>

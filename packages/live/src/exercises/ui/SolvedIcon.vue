<template>
  <svg viewBox="0 0 28 28" aria-hidden="true">
    <circle cx="14" cy="14" r="14" />
    <path d="M8.5 14.5l3.7 3.7L19.5 10.5" />
  </svg>
</template>

<style scoped>
circle {
  fill: var(--site-accent, var(--ink));
}

path {
  fill: none;
  stroke: var(--paper);
  stroke-width: 2.6;
  stroke-linecap: round;
  stroke-linejoin: round;
}
</style>

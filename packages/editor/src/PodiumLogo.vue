<template>
  <svg class="mark" viewBox="0 0 32 32" aria-hidden="true">
    <path d="M5 11.5 24 4.5l3 8L8 19.5z" />
    <path d="M17 16.5V27.5M10 27.5h14" />
  </svg>
</template>

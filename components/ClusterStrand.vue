<script setup lang="ts">
import type { StrandViewName } from '../talk/components/strand/views.ts'
import { ref, watch } from 'vue'
import { useIsSlideActive } from '../src/components/slide/client.ts'
import { getDeckLanguage } from '../src/components/slide/deck-language.ts'
import { StrandPicture } from '../talk/components/strand/StrandPicture.ts'

/** The illustration on the cover, section and closing slides: `<ClusterStrand view="nodes" />`. */
defineProps<{ view: StrandViewName }>()

/** When the slide becomes active, the view zooms in from the whole cluster. */
const arrives = ref(false)
watch(useIsSlideActive(), isActive => (arrives.value = isActive))
</script>

<template>
  <StrandPicture :view="view" :language="getDeckLanguage()" :class="{ arrives }" />
</template>

<style>
.strand {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  fill: var(--ink);
  font-family: var(--font-sans);
  font-size: 18px;
  font-weight: 500;
}

.strand text {
  letter-spacing: -0.01em;
}

/* The cover's text goes above and below the heartbeat line. */
.slidev-layout.podium.illustrated.cover:has(> .strand[data-view='night']) {
  .cover-text {
    inset-block: auto 256px;
  }

  h1 {
    max-width: 480px;
    font-size: 66px;
    line-height: 1.1;
  }

  .cover-subtitle {
    max-width: 540px;
    font-size: 27px;
  }

  .slide-byline {
    bottom: 30px;
    max-width: 600px;
    font-size: 21px;
  }

  .slide-byline .cover-imprint {
    line-height: 1.4;
    text-wrap: wrap;
  }
}

@media (prefers-reduced-motion: no-preference) {
  .strand.arrives .strand-camera {
    animation: strand-arrives 600ms var(--ease);
  }
}

@keyframes strand-arrives {
  from {
    transform: var(--whole);
  }
}
</style>

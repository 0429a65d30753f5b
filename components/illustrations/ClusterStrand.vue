<script setup lang="ts">
import type { StrandViewName } from '../../talk/components/strand/views.ts'
import { computed, ref, watch } from 'vue'
import { useIsSlideActive, useSlideContext } from '../../packages/client/src/slide/client.ts'
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import { StrandPicture } from '../../talk/components/strand/StrandPicture.ts'

/** The illustration on the cover, section and closing slides: `<ClusterStrand view="nodes" />`. */
defineProps<{
  // To resolve an imported type, Vue would load TypeScript while the browser waits for the cover.
  view: /* @vue-ignore */ StrandViewName
}>()

/** When the slide becomes active, the view zooms in from the whole cluster. */
const arrives = ref(false)
watch(useIsSlideActive(), isActive => (arrives.value = isActive))

const { $frontmatter } = useSlideContext()
/** An adapted talk may have a longer title or description, which must still fit beside the pod. */
const textSize = computed(() => {
  const [title = '', subtitle = ''] = [$frontmatter.title, $frontmatter.subtitle].map(text => String(text ?? ''))
  const length = title.length + Math.max(0, subtitle.length - 42) / 3
  const longestWord = Math.max(...title.split(/\s/).map(word => word.length))
  return length > 60 || longestWord > 19 ? 'small' : length > 30 || longestWord > 13 ? 'medium' : undefined
})
</script>

<template>
  <StrandPicture :view="view" :language="getDeckLanguage()" :class="{ arrives }" :data-text-size="textSize" />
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

  &:has(> [data-text-size='medium']) h1 {
    font-size: 46px;
  }

  &:has(> [data-text-size='small']) h1 {
    font-size: 34px;
  }

  &:has(> [data-text-size]) .cover-subtitle {
    font-size: 22px;
  }

  /* The logo goes in the corner, below the time. */
  .slide-byline {
    --logo-height: 32px;

    bottom: 30px;
    align-items: end;
    justify-content: space-between;
    font-size: 21px;
  }

  .slide-byline b {
    color: var(--kicker, inherit);
  }

  .slide-byline .cover-imprint {
    max-width: 600px;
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

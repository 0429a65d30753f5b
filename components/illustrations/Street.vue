<script setup lang="ts">
import { computed, onMounted, shallowRef } from 'vue'
import { useNav, useSlideContext } from '../../packages/client/src/slide/client.ts'
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import { useCaptions } from '../../packages/client/src/slide/useCaptions.ts'
import { getClusterPageUrl, hasClusterPage } from '../../packages/live/src/ui/cluster-page-url.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { getExercisesLabel } from '../../talk/components/illustrations/morning-after.ts'
import { drawStreet } from '../../talk/components/illustrations/street.ts'

/** The talk's opening question, its answer, or the morning after: `<Street view="answer" />`. */
const props = withDefaults(defineProps<{ view?: 'question' | 'answer' | 'morning' }>(), { view: 'question' })

const { $frontmatter } = useSlideContext()
const { isPrintMode } = useNav()
const frames = computed(() => drawStreet(getDeckLanguage(), false, props))

/** The morning has one step, which shows all of the slide's captions. */
const captions = useCaptions(`Street/${props.view}`)
const laterCaptions = computed(() =>
  (captions.value ?? [])
    .slice(1)
    .map(caption => ` ${caption}`)
    .join(''),
)

/** Link to the site's exercises. A PDF is printed from a local server, so it needs the site's public URL. */
const exercisesLink = shallowRef<{ url: string; href: string }>()
onMounted(() => {
  const siteUrl: string | undefined = import.meta.env.VITE_PODIUM_SITE
  if (!hasClusterPage() || (isPrintMode.value ? !siteUrl : !location.protocol.startsWith('http'))) return
  const { host, pathname, href } = isPrintMode.value ? new URL('play/', siteUrl) : new URL(getClusterPageUrl(''))
  exercisesLink.value = {
    url: host + pathname.replace(/\/$/, ''),
    href: new URL(`${getDeckLanguage()}.html#tasks`, href).href,
  }
})
</script>

<template>
  <div v-if="view === 'morning'" class="street-morning" :class="{ 'fills-slide': $frontmatter.layout === 'end' }">
    <SteppedIllustration name="Street/morning" :frames>
      <template #after-caption>
        {{ laterCaptions }}
        <component :is="exercisesLink ? 'a' : 'span'" class="street-exercises" :href="exercisesLink?.href">
          {{ getExercisesLabel(getDeckLanguage(), exercisesLink?.url, isPrintMode) }}
        </component>
      </template>
    </SteppedIllustration>
  </div>
  <SteppedIllustration v-else :name="`Street/${view}`" :frames />
</template>

<style>
.street-morning {
  /* The sun takes its time. */
  --motion: 2s;

  max-width: 100%;

  /* It rises from behind the horizon, which is the picture's lower edge. */
  .picture-step {
    clip-path: inset(0 -100%);
  }
}

.street-exercises {
  display: block;
  width: fit-content;
  font: 600 19px/28px var(--font-mono);
}

/* On the closing slide, the sky fills the frame and the title stands above the sun. */
.slidev-layout.podium.framed:has(.street-morning.fills-slide):has(.slide-text:empty) {
  background: var(--actor-kube-scheduler-soft);

  > .slide-head {
    height: 0;
  }

  .slide-title {
    position: absolute;
    z-index: 1;
    inset: 14px var(--margin) 366px 376px;

    /* A long title reaches down to the sun, instead of leaving the slide. */
    align-items: safe flex-end;
  }

  h1 {
    --size: 46px;
    --leading: 1.22;
    --weight: 750;
  }

  .sentence {
    display: block;
  }

  .sentence + .sentence:last-child {
    color: var(--actor-kubelet);
  }

  .step-picture {
    max-height: 470px;
  }
}
</style>

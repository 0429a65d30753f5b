import type { Component, ComputedRef } from 'vue'
import type { EditorDeck } from './worker/types.ts'
import { computed, inject, ref, shallowRef } from 'vue'
import { addDrawing, replacePhotoUrls } from '#client/pictures'
import { slideContextKey } from '#client/renderer'
import { provideSlidevClient } from '#client/slide'

/** A stand-in for Slidev's client, so that Podium's layouts and components run without Slidev. */
export const deck = shallowRef<EditorDeck>()
/** Replaces the deck and registers the SVG drawings that its slides reference. */
export function setDeck(nextDeck: EditorDeck, resolveAssetUrl: (src: string) => string): void {
  // First, because assets are resolved against the current deck.
  deck.value = nextDeck
  for (const [name, svg] of Object.entries(nextDeck.drawings)) addDrawing(name, replacePhotoUrls(svg, resolveAssetUrl))
}
/** The presented slide (1-based) and its current click. */
export const position = ref({ no: 1, click: 0 })
export const isPrinting = ref(false)

const load = async (): Promise<Component | undefined> => undefined
const slides = computed(() =>
  (deck.value?.slides ?? []).map(({ frontmatter }, i) => ({ no: i + 1, meta: { slide: { frontmatter } }, load })),
)
const nav = {
  slides,
  total: computed(() => slides.value.length),
  currentSlideNo: computed(() => position.value.no),
  clicks: computed(() => position.value.click),
  isPrintMode: isPrinting,
  isPrintWithClicks: ref(false),
  isPresenter: ref(false),
  isPlaying: ref(true),
  go: async (no: number | string, click = 0) => {
    position.value = { no: Number(no), click }
  },
  router: { resolve: ({ path }: { path: string }) => ({ href: `#${path}` }) },
}

function useIsSlideActive(): ComputedRef<boolean> {
  const context = inject(slideContextKey)!
  return computed(() => context.$page.value === position.value.no && context.$renderContext.value === 'slide')
}

provideSlidevClient({
  get configs() {
    const { author } = deck.value?.slides[0]?.frontmatter ?? {}
    return { htmlAttrs: { lang: deck.value?.language ?? 'en' }, author: author as string | undefined }
  },
  useIsSlideActive,
  useNav: () => nav as never,
  useSlideContext: () => inject(slideContextKey)! as never,
})

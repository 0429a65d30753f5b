import type { Section } from '../site/table-of-contents.ts'
import { useNav } from '@slidev/client'
import { computed, shallowRef, watch, watchEffect } from 'vue'
import { findSlide } from '../site/links.ts'
import { getPageInfo, loadTableOfContents, resolveSiteUrl } from '../site/page-state.ts'
import { markSeen, setPlace } from '../site/progress.ts'
import { getFrontmatter } from '../slide/frontmatter.ts'

/** The ID of the current slide's section in the reading view. */
export const currentSectionId = shallowRef<string>()

/** Fills in a built site's header. Call it after the first slide, so that the two don't compete for bandwidth. */
export function loadSiteScript(): void {
  if (getPageInfo().view === 'slides')
    document.head.append(Object.assign(document.createElement('script'), { src: resolveSiteUrl('site.js') }))
}

/** Shows a built site's header only to readers, tells it the current section, and marks sections as seen. */
export function syncSiteHeader(): void {
  const { view, folder } = getPageInfo()
  if (view !== 'slides') return
  const { clicks, clicksContext, clicksTotal, currentSlideNo, isEmbedded, isPlaying, isPrintMode, router, slides } =
    useNav()
  const isReading = computed(() => isPlaying.value && !isPrintMode.value && !isEmbedded.value)
  void router
    .isReady()
    .then(() => watchEffect(() => document.documentElement.classList.toggle('no-site-header', !isReading.value)))

  /** The sections by the number of their first slide. One without a slide counts with its neighbour. */
  const sectionsByStart = shallowRef(new Map<number, Section[]>())
  void loadTableOfContents().then(({ units }) => {
    const numbers = new Map(slides.value.map(slide => [String(getFrontmatter(slide).routeAlias ?? slide.no), slide.no]))
    const found = new Map<number, Section[]>()
    for (const { sections } of units.filter(unit => unit.folder === folder)) {
      sections.forEach((section, index) => {
        const start = numbers.get(findSlide(sections, index) ?? '')
        if (start) found.set(start, [...(found.get(start) ?? []), section])
      })
    }
    sectionsByStart.value = found
  })

  const current = computed(() => {
    const start = Math.max(...[...sectionsByStart.value.keys()].filter(start => start <= currentSlideNo.value))
    return isReading.value ? sectionsByStart.value.get(start) : undefined
  })
  // Also on each step, because the link to a translation keeps it.
  watch([current, currentSlideNo, clicks], ([sections = []]) => {
    currentSectionId.value = (sections.find(({ slide }) => slide) ?? sections[0])?.id
    const slide = slides.value[currentSlideNo.value - 1]
    setPlace({
      section: currentSectionId.value,
      slide: slide && (getFrontmatter(slide).routeAlias as string | undefined),
    })
  })
  watchEffect(() => {
    const isLastSlide =
      sectionsByStart.value.has(currentSlideNo.value + 1) || currentSlideNo.value === slides.value.length
    // Slidev only knows the number of clicks once the slide is mounted.
    const isLastClick = clicksContext.value.isMounted && clicks.value >= clicksTotal.value
    if (current.value && isLastSlide && isLastClick) markSeen(current.value.map(({ id }) => id))
  })
}

import type { PrintDeck } from './protocol.ts'
import { computed, inject, ref, shallowRef } from 'vue'
import { provideSlidevClient } from '../../slide/client.ts'
import { slideContextKey } from '../slide-context.ts'

/** Provides what Slidev's client reports in its print view, where every slide counts as active. */
export function providePrintClient({ slides }: PrintDeck, withClicks: boolean): void {
  const nav = {
    slides: shallowRef(slides.map(({ frontmatter }, i) => ({ no: i + 1, meta: { slide: { frontmatter } } }))),
    total: ref(slides.length),
    currentSlideNo: ref(1),
    clicks: ref(0),
    isPrintMode: ref(true),
    isPrintWithClicks: ref(withClicks),
    isPresenter: ref(false),
    isPlaying: ref(false),
    go: async () => {},
    router: { resolve: ({ path }: { path: string }) => ({ href: `#${path}` }) },
  }
  provideSlidevClient({
    configs: slides[0]!.frontmatter,
    useIsSlideActive: () => computed(() => true),
    useNav: () => nav as never,
    useSlideContext: () => inject(slideContextKey)! as never,
  })
}

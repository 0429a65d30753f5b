import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { isCompactDeck } from '../restore-deck.ts'

const RE_DRAWING = /[/\\]images[/\\]diagram-[\da-f]+\.svg$/

/** An edited fence is drawn after Slidev has read the save, so Slidev must read the deck again when the SVG appears. */
export function createShowDrawnFencesPlugin({ data, entry }: Pick<ResolvedSlidevOptions, 'data' | 'entry'>): Plugin {
  return {
    name: 'podium:show-drawn-fences',
    apply: 'serve',
    configureServer({ watcher }) {
      watcher.on('add', file => {
        if (RE_DRAWING.test(file) && isCompactDeck(data.entry.raw)) watcher.emit('change', entry)
      })
    },
  }
}

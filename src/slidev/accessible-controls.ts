import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'

/** What Slidev's own controls say, in French. */
const french: Readonly<Record<string, string>> = {
  'Close fullscreen': 'Quitter le plein écran',
  'Enter fullscreen': 'Plein écran',
  'Go to previous slide': 'Diapositive précédente',
  'Go to next slide': 'Diapositive suivante',
  'Show slide overview': 'Toutes les diapositives',
  'Switch to light mode theme': 'Passer au clair',
  'Switch to dark mode theme': 'Passer au sombre',
  'Hide drawing toolbar': 'Masquer les outils de dessin',
  'Show drawing toolbar': 'Montrer les outils de dessin',
  'Presenter Mode': 'Vue du présentateur',
  'Play Mode': 'Vue des diapositives',
  'Download as PDF': 'Télécharger le PDF',
  'Show info': 'À propos',
  'More Options': 'Autres options',
  'Goto...': 'Aller à…',
}

/** What screen readers miss in Slidev's client, and what a room shouldn't see of it, by file. */
export const amendments: readonly [file: string, written: string, amended: string][] = [
  ['pages/play.vue', '<div\n    id="page-root"', '<main\n    id="page-root"'],
  ['pages/play.vue', '</div>\n  <Controls', '</main>\n  <Controls'],
  // A wide pointer's bar comes when it is near: on a projector of 4:3 it would stay.
  [
    'pages/play.vue',
    'isScreenVertical.value || showEditor.value',
    '(isScreenVertical.value && matchMedia(\'(pointer: coarse)\').matches) || showEditor.value',
  ],
  // All at once, they would keep the slide at hand waiting: they come one after the other (steady/ahead.ts).
  ['internals/SlidesShow.vue', 'routes.forEach(preloadRoute)', '__DEV__ || routes.forEach(preloadRoute)'],
  // The last slide stays until the next one stands (still.ts).
  ['internals/SlideLoading.vue', '<template v-if="timeout">', '<template v-if="false">'],
  ['layouts/error.vue', 'class="px-4', 'class="slide-error px-4'],
  // An arrow covers the word that it is on. Each move makes a new dot, which goes when the pointer rests (slidev.css).
  [
    'internals/PresenterMouse.vue',
    '<ph-cursor-fill\n      class="absolute stroke-white dark:stroke-black"',
    '<div\n      :key="[sharedState.cursor.x, sharedState.cursor.y].join()"\n      class="pointer-dot"',
  ],
  ['internals/Goto.vue', 'id="slidev-goto-dialog"', 'id="slidev-goto-dialog" role="dialog" aria-label="Goto..."'],
  // The slot is a button already, and its click arrives here.
  [
    'internals/MenuButton.vue',
    '<button :class="{ disabled }" @click="value = !value">',
    '<div :class="{ disabled }" @click="value = !value">',
  ],
  ['internals/MenuButton.vue', '</button>', '</div>'],
]

/** Makes Slidev's controls speak the deck's language, and gives a screen reader the page's parts. */
export function accessibleControls({ data }: Pick<ResolvedSlidevOptions, 'data'>): Plugin {
  const isFrench = String(data.config.htmlAttrs?.lang ?? '').toLowerCase().startsWith('fr')
  const files = [...new Set(['internals/NavControls.vue', ...amendments.map(([file]) => file)])]
  return {
    name: 'podium:accessible-controls',
    enforce: 'pre',
    transform: {
      filter: { id: new RegExp(`@slidev/client/(?:${files.join('|')})$`) },
      handler(code, id) {
        const amended = amendments
          .filter(([file]) => id.endsWith(file))
          .reduce((text, [, written, by]) => text.replace(written, by), code)
        return isFrench
          ? Object.entries(french).reduce((text, [english, own]) => text.replaceAll(english, own), amended)
          : amended
      },
    },
  }
}

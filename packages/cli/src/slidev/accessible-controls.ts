import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { fileURLToPath } from 'node:url'
import { readNamespace } from '#client/catalogs'
import { getMessages } from '#client/messages'

/** Replaces Slidev's labels, which the English catalogue quotes exactly, with their translations. */
function translateLabels(code: string, language: string): string {
  const t = getMessages('slidev', language)
  // The labels are inside string literals and attributes, which a straight quote would end.
  const toCurlyQuotes = (label: string) => label.replaceAll("'", '’').replaceAll('"', '”')
  return Object.entries(readNamespace('slidev', 'en')).reduce(
    (text, [key, label]) => text.replaceAll(label, () => toCurlyQuotes(t(key))),
    code,
  )
}

function createClientImport(name: string, file: string): string {
  const path = fileURLToPath(new URL(`../../../client/src/${file}`, import.meta.url)).replaceAll('\\', '/')
  return `import { ${name} } from ${JSON.stringify(path)}`
}

const SCRIPT_START = '<script setup lang="ts">'
const IMPORT_SLIDE_NUMBER = `${SCRIPT_START}\n${createClientImport('getSlideNumber', 'slidev/slide-number.ts')}`

/** Text replacements in Slidev's client for screen readers, for print, and to hide UI from the audience. */
export const CLIENT_PATCHES: readonly [file: string, written: string, amended: string][] = [
  ['pages/play.vue', '<div\n    id="page-root"', '<main\n    id="page-root"'],
  ['pages/play.vue', '</div>\n  <Controls', '</main>\n  <Controls'],
  // With a mouse, show the toolbar on hover only. Slidev would pin it on a 4:3 projector.
  [
    'pages/play.vue',
    'isScreenVertical.value || showEditor.value',
    "(isScreenVertical.value && matchMedia('(pointer: coarse)').matches) || showEditor.value",
  ],
  // Preloading all slides at once delays the current one. `prefetchSlides` loads them in sequence.
  ['internals/SlidesShow.vue', 'routes.forEach(preloadRoute)', '__DEV__ || routes.forEach(preloadRoute)'],
  // `keepLastSlide` shows the previous slide instead of a spinner.
  ['internals/SlideLoading.vue', '<template v-if="timeout">', '<template v-if="false">'],
  ['layouts/error.vue', 'class="px-4', 'class="slide-error px-4'],
  // An arrow would cover the word it points at. Each move creates a new dot, which fades when the pointer stops
  // (slidev.css).
  [
    'internals/PresenterMouse.vue',
    '<ph-cursor-fill\n      class="absolute stroke-white dark:stroke-black"',
    '<div\n      :key="[sharedState.cursor.x, sharedState.cursor.y].join()"\n      class="pointer-dot"',
  ],
  ['internals/Goto.vue', 'id="slidev-goto-dialog"', 'id="slidev-goto-dialog" role="dialog" aria-label="Goto..."'],
  // Number an appendix A1, A2… as the footer does.
  ['internals/Goto.vue', SCRIPT_START, IMPORT_SLIDE_NUMBER],
  [
    'internals/Goto.vue',
    'i => i.meta?.slide)',
    // A hot update changes only the front matter, so the search takes the title from there.
    `i => i.meta?.slide && {
      ...i.meta.slide,
      title: i.meta.slide.frontmatter.title ?? i.meta.slide.title,
      number: getSlideNumber(slides.value, i.no).number,
    })`,
  ],
  ['internals/Goto.vue', "keys: ['no', 'title']", "keys: ['number', 'no', 'title']"],
  ['internals/Goto.vue', '{{ item.no }}', '{{ item.number }}'],
  ['internals/NavControls.vue', SCRIPT_START, IMPORT_SLIDE_NUMBER],
  ['internals/NavControls.vue', '  total,\n', '  slides,\n'],
  ['internals/NavControls.vue', '{{ currentSlideNo }}', '{{ getSlideNumber(slides, currentSlideNo).number }}'],
  ['internals/NavControls.vue', '{{ total }}', '{{ getSlideNumber(slides, currentSlideNo).total }}'],
  // A page that stands for all clicks has all their highlights, as in CodeBlock.vue.
  [
    'builtin/CodeBlockWrapper.vue',
    'const id = makeId()',
    `${createClientImport('mergeLineSteps', 'slide/merge-line-steps.ts')}
    import { useNav } from '../composables/useNav'
    const { isPrintMode, isPrintWithClicks } = useNav()
    const id = makeId()`,
  ],
  [
    'builtin/CodeBlockWrapper.vue',
    "const hide = rangeStr === 'hide'",
    `const hide = rangeStr === 'hide'
    if (isPrintMode.value && !isPrintWithClicks.value && props.finally === 'last')
      rangeStr = mergeLineSteps(props.ranges, el.value, props.startLine)`,
  ],
  // The slot already contains a button, and its click bubbles here.
  [
    'internals/MenuButton.vue',
    '<button :class="{ disabled }" @click="value = !value">',
    '<div :class="{ disabled }" @click="value = !value">',
  ],
  ['internals/MenuButton.vue', '</button>', '</div>'],
]

/** Translates Slidev's controls into the deck's language and adds landmarks for screen readers. */
export function createAccessibleControlsPlugin({ data }: Pick<ResolvedSlidevOptions, 'data'>): Plugin {
  const language = String(data.config.htmlAttrs?.lang ?? 'en')
  const files = [...new Set(['internals/NavControls.vue', ...CLIENT_PATCHES.map(([file]) => file)])]
  return {
    name: 'podium:accessible-controls',
    enforce: 'pre',
    transform: {
      filter: { id: new RegExp(`@slidev/client/(?:${files.join('|')})$`) },
      handler(code, id) {
        const patched = CLIENT_PATCHES.filter(([file]) => id.endsWith(file)).reduce(
          (text, [, search, replacement]) => text.replace(search, () => replacement),
          code,
        )
        return translateLabels(patched, language)
      },
    },
  }
}

import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { createRequire } from 'node:module'
import { addressOf, fileOf } from '../files.ts'

const require = createRequire(import.meta.url)

/** A part of Slidev's client that a deck may do without. */
interface Part {
  /** how it is imported */
  module: RegExp
  /** by whom, if only some of them can do without it */
  importer?: RegExp
  /** what stands in for it: a module's path, or its text */
  path?: string
  text?: string
}

/** A component that comes once the first slide stands: until then nobody has asked for it. */
function later(path: string): string {
  const address = JSON.stringify(addressOf(require.resolve(`@slidev/client/${path}`)))
  return `import { defineAsyncComponent } from 'vue'
import { whenCalm } from ${JSON.stringify(addressOf(fileOf('src/slidev/first-slide.ts')))}
export default defineAsyncComponent(() => whenCalm().then(() => import(${address})))`
}

/** Slidev's parts that a site of these slides never uses, or not at once. */
function dispensable({ data }: Pick<ResolvedSlidevOptions, 'data'>): Part[] {
  const written = data.slides.map(({ content }) => content).join('\n')
  const directive = (name: string, create: string): Part[] =>
    new RegExp(`v-?${name}`, 'i').test(written)
      ? []
      : [{ module: new RegExp(`/modules/v-${name}$`), text: `export const ${create} = () => ({ install() {} })` }]
  const isDrawn = [true, 'build'].includes(data.config.drawings.enabled as string | boolean)
  const hasTypes = data.config.twoslash !== false
  return [
    // Vue's template compiler: the site's content security policy forbids what it does;
    // every component here is compiled ahead.
    { module: /\/vue\.esm-bundler\.js$/, path: require.resolve('vue/dist/vue.runtime.esm-bundler.js') },
    // The YAML library:
    // the client takes one function from the parser, which another of the parser's files offers without it.
    { module: /^@slidev\/parser\/core$/, path: '@slidev/parser/utils' },
    ...directive('mark', 'createVMarkDirective'),
    ...directive('motion', 'createVMotionDirectives'),
    ...directive('drag', 'createVDragDirective'),
    ...(/v-?drag/i.test(written) ? [] : [{ module: /\/DragControl\.vue$/, text: 'export default {}' }]),
    ...(isDrawn
      ? []
      : [
          {
            module: /^drauu$/,
            text: 'export const createDrauu = () => ({ on() {}, load() {}, clear() {}, dump: '
              + '() => "", canUndo: () => false, canRedo: () => false })',
          },
        ]),
    // Types that show on code: no slide has a pop-up to move.
    ...(hasTypes
      ? []
      : [
          { module: /^@shikijs\/vitepress-twoslash\/client$/, text: 'export default { install() {} }' },
          {
            module: /^floating-vue$/,
            importer: /\/(?:SlidesShow|SlideContainer|VSwitch|print)\.(?:vue|ts)/,
            text: 'export const recomputeAllPoppers = () => {}',
          },
        ]),
    { module: /\/internals\/Controls\.vue$/, importer: /\/pages\/play\.vue/, text: later('internals/Controls.vue') },
    {
      module: /\/internals\/NavControls\.vue$/,
      importer: /\/pages\/play\.vue/,
      text: later('internals/NavControls.vue'),
    },
  ]
}

/** The file of a site that has the licences of what is in it: of the fonts and of each package. */
export const licenses = 'licenses.txt'

/** Leaves out of the built site what it can't use, and puts off what the first slide doesn't need. */
export function leanSite(options: Pick<ResolvedSlidevOptions, 'data'>): Plugin {
  const parts = dispensable(options)
  const prefix = '\0podium:lean:'
  return {
    name: 'podium:lean-site',
    apply: 'build',
    enforce: 'pre',
    // One style sheet: a slide that comes later never waits for its own.
    config: () => ({ build: { cssCodeSplit: false, license: { fileName: licenses } } }),
    resolveId: {
      order: 'pre',
      handler(id, importer = '') {
        const index = parts.findIndex(({ module, importer: by }) => module.test(id) && (by?.test(importer) ?? true))
        const { path } = parts[index] ?? {}
        if (index < 0)
          return undefined
        return path ? this.resolve(path, importer, { skipSelf: true }) : `${prefix}${index}`
      },
    },
    load: {
      filter: { id: /^\0podium:lean:/ },
      handler: id => parts[Number(id.slice(prefix.length))]!.text,
    },
  }
}

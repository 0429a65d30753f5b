import type { Rolldown } from 'vite'
import type { Language } from '#client/translate'
import type { PageExercise } from '#live/exercises'
import type { ExercisesByLanguage } from '../vite/exercises.ts'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { escapeHtml, renderMetaTags } from '#cli/markup'
import {
  createPageConfig,
  getLocalizedPageName,
  PLAYGROUND_FOLDER,
  renderSiteHeader,
  writePreviewImage,
  writeServiceWorker,
} from '#cli/site'
import { buildForProduction, createYamlMessagesPlugin, LICENSES_FILE } from '#cli/vite'
import { readMessages } from '#client/catalogs'
import { languages } from '#client/messages'
import { renderInlineCode } from '#client/text'
import { createTranslator } from '#client/translate'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { createExercisesPlugin } from '../vite/exercises.ts'
import { createLiveScenesPlugin, getCheckpointFileName } from '../vite/live-scenes-plugin.ts'
import { loadCheckpoints } from '../vite/simulate-scene.ts'

/** File name of the link preview image. */
const getPlaygroundImageName = (language: Language): string => `share.${language}.png`

function renderNoscriptExercises(tasks: readonly PageExercise[]): string {
  const all = tasks
    .filter(({ isUnlisted }) => !isUnlisted)
    .map(
      ({ title, story, goal }) =>
        `<li><b>${escapeHtml(title)}</b><br>${renderInlineCode(`${story} ${title ? goal : ''}`.trim(), escapeHtml)}</li>`,
    )
  return `<noscript><main><ol>${all.join('\n')}</ol></main></noscript>`
}

export interface PlaygroundOptions {
  /** The language of the link preview for `play/` itself. */
  defaultLanguage: Language
  /** The site's public URL, if known. */
  url: string | undefined
  /** The home page, relative to the site's root. */
  home: string
  exercises: ExercisesByLanguage
}

function localizePage(html: string, language: Language, { url, home, exercises }: PlaygroundOptions): string {
  const pageUrl = url === undefined ? './' : `${url}${PLAYGROUND_FOLDER}/`
  const header = renderSiteHeader({ view: 'exercises', language, root: '../', home })
  const translate = createTranslator(language, readMessages(language))
  const title = translate({ key: 'start.cluster-title' })
  return html
    .replace(/<html lang="[^"]*"/, `<html lang="${language}"`)
    .replace("default-src 'self';", policy => `${policy} script-src 'self' ${header.scriptHash};`)
    .replace('</title>', end => `${end}\n${header.head}`)
    .replace(
      '<div id="page"></div>',
      page => `${header.body}\n${page}\n${renderNoscriptExercises(exercises[language] ?? [])}`,
    )
    .replace(/<title>[^<]*<\/title>/, () => {
      const metaTags = renderMetaTags({
        title,
        description: translate({ key: 'start.cluster-what' }),
        image: `${pageUrl}${getPlaygroundImageName(language)}`,
      })
      return `<title>${title}</title>\n${metaTags}`
    })
}

/** The large files that every exercise needs: the simulator's worker and the initial cluster state. */
async function findExerciseFiles(output: Rolldown.RolldownOutput['output']): Promise<string[]> {
  const [scene = '', step] = DEFAULT_CHECKPOINT.split('/')
  const { clusters } = (await loadCheckpoints(scene)).value
  const workers = output.map(file => file.fileName).filter(name => name.startsWith('assets/worker-'))
  return [...workers, getCheckpointFileName(clusters[Number(step)]!)]
}

/** Builds the cluster playground into `play/` in the site's folder. */
export async function buildPlayground(out: string, playground: PlaygroundOptions): Promise<void> {
  const folder = join(out, PLAYGROUND_FOLDER)
  const {
    build: options,
    define,
    ...config
  } = createPageConfig('packages/live/src/ui/page', [
    createYamlMessagesPlugin(),
    createLiveScenesPlugin({ playgroundUrl: './' }),
    createExercisesPlugin(playground.exercises),
  ])
  const { output } = (await buildForProduction({
    ...config,
    define: { ...define, 'import.meta.env.VITE_PODIUM_PLAY': '"./"' },
    build: { ...options, license: { fileName: LICENSES_FILE }, outDir: folder, emptyOutDir: true },
  })) as Rolldown.RolldownOutput
  const html = await readFile(join(folder, 'index.html'), 'utf8')
  await writeFile(join(folder, 'index.html'), localizePage(html, playground.defaultLanguage, playground))
  for (const language of languages)
    await writeFile(join(folder, getLocalizedPageName(language)), localizePage(html, language, playground))
  await writeServiceWorker(folder, { precache: await findExerciseFiles(output), root: '../' })
  for (const language of languages) {
    await writePreviewImage(folder, {
      path: getLocalizedPageName(language),
      image: getPlaygroundImageName(language),
      language,
      readySelector: '.live-cluster[data-ready]',
    })
  }
}

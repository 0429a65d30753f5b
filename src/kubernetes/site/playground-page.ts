import type { Rolldown } from 'vite'
import type { Language } from '../../locales/translate.ts'
import type { PageExercise } from '../exercises/ui/page-exercise.ts'
import type { ExercisesByLanguage } from '../vite/exercises.ts'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { escapeHtml, renderMetaTags } from '../../build/meta-tags.ts'
import { buildForProduction } from '../../build/production-build.ts'
import { writeServiceWorker } from '../../build/site/generate-service-worker.ts'
import { writePreviewImage } from '../../build/site/link-preview-images.ts'
import { createPageConfig } from '../../build/site/page-config.ts'
import { getLocalizedPageName, PLAYGROUND_FOLDER } from '../../build/site/site-paths.ts'
import { renderInlineCode } from '../../components/inline-code.ts'
import { readMessages } from '../../locales/read.ts'
import { knownLanguage, languages, translator } from '../../locales/translate.ts'
import { LICENSES_FILE } from '../../slidev/node/strip-unused-client.ts'
import { createYamlMessagesPlugin } from '../../slidev/node/yaml-messages-plugin.ts'
import { DEFAULT_CHECKPOINT } from '../scenes/default-checkpoint.ts'
import { createExercisesPlugin } from '../vite/exercises.ts'
import { createLiveScenesPlugin, getCheckpointFileName } from '../vite/live-scenes-plugin.ts'
import { simulateChapter } from '../vite/simulate-scene.ts'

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

/** Tells the exercise list where the start page and the slides are. A site with one deck has no start page. */
function renderSiteLinks(
  language: Language,
  deckFolders: readonly (readonly [language: string, folder: string])[],
): string {
  const folder = (deckFolders.find(([tag]) => knownLanguage(tag) === language) ?? deckFolders[0])?.[1]
  const links = folder ? { home: '../', slides: `../${folder}` } : { slides: '../' }
  return Object.entries(links)
    .map(([name, href]) => `<meta name="podium-${name}" content="${escapeHtml(href)}">\n`)
    .join('')
}

function localizePage(
  html: string,
  language: Language,
  url: string,
  tasks: ExercisesByLanguage,
  deckFolders: readonly (readonly [language: string, folder: string])[],
): string {
  const translate = translator(language, readMessages(language))
  const title = translate({ key: 'start.cluster-title' })
  return html
    .replace(/<html lang="[^"]*"/, `<html lang="${language}"`)
    .replace('</head>', end => `${renderSiteLinks(language, deckFolders)}${end}`)
    .replace('<div id="page"></div>', page => `${page}\n${renderNoscriptExercises(tasks[language] ?? [])}`)
    .replace(/<title>[^<]*<\/title>/, () => {
      const metaTags = renderMetaTags({
        title,
        description: translate({ key: 'start.cluster-what' }),
        image: `${url}${getPlaygroundImageName(language)}`,
      })
      return `<title>${title}</title>\n${metaTags}`
    })
}

/** The large files that every exercise needs: the simulator's worker and the initial cluster state. */
async function findExerciseFiles(output: Rolldown.RolldownOutput['output']): Promise<string[]> {
  const [scene = '', step] = DEFAULT_CHECKPOINT.split('/')
  const { clusters } = (await simulateChapter(scene)).value
  const workers = output.map(file => file.fileName).filter(name => name.startsWith('assets/worker-'))
  return [...workers, getCheckpointFileName(clusters[Number(step)]!)]
}

/**
 * Builds the cluster playground into `play/`.
 * @param out the site's folder
 * @param defaultLanguage the language of the link preview for `play/` itself
 * @param url the site's public URL, if known
 * @param tasks the site's exercises
 * @param deckFolders the decks' folders, named by language, unless the only deck is at the root
 */
export async function buildPlayground(
  out: string,
  defaultLanguage: Language,
  url?: string,
  tasks: ExercisesByLanguage = {},
  deckFolders: readonly (readonly [language: string, folder: string])[] = [],
): Promise<void> {
  const folder = join(out, PLAYGROUND_FOLDER)
  const {
    build: options,
    define,
    ...config
  } = createPageConfig('src/kubernetes/live/ui/page', [
    createYamlMessagesPlugin(),
    createLiveScenesPlugin({ playgroundUrl: './' }),
    createExercisesPlugin(tasks),
  ])
  const { output } = (await buildForProduction({
    ...config,
    define: { ...define, 'import.meta.env.VITE_PODIUM_PLAY': '"./"' },
    build: { ...options, license: { fileName: LICENSES_FILE }, outDir: folder, emptyOutDir: true },
  })) as Rolldown.RolldownOutput
  const html = await readFile(join(folder, 'index.html'), 'utf8')
  const pageUrl = url === undefined ? './' : `${url}${PLAYGROUND_FOLDER}/`
  await writeFile(join(folder, 'index.html'), localizePage(html, defaultLanguage, pageUrl, tasks, deckFolders))
  await Promise.all(
    languages.map(language =>
      writeFile(
        join(folder, getLocalizedPageName(language)),
        localizePage(html, language, pageUrl, tasks, deckFolders),
      ),
    ),
  )
  await writeServiceWorker(folder, { precache: await findExerciseFiles(output) })
  for (const language of languages) {
    await writePreviewImage(folder, {
      path: getLocalizedPageName(language),
      image: getPlaygroundImageName(language),
      language,
      readySelector: '.live-cluster[data-ready]',
    })
  }
}

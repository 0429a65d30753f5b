import type { ClusterTarget, TargetOptions } from '../../kubernetes/live/real-cluster/kubectl-proxy.ts'
import { existsSync } from 'node:fs'
import { basename, extname, join, resolve } from 'node:path'
import process from 'node:process'
import { parseMinutes } from '../../build/deck/parse-minutes.ts'
import { createPartialSaveGuard } from '../../build/deck/partial-save-guard.ts'
import { findProjectConfig, loadProjectDecks } from '../../build/deck/project-config.ts'
import { createWarmCompiler } from '../../build/deck/warm-compiler.ts'
import { assertNoMinutes, reportNotices, reportWarnings } from '../../build/deck/with-decks.ts'
import { serveEditor } from '../../build/site/editor-server.ts'
import { withReusableFolder } from '../../build/temporary-folder.ts'
import { UserError } from '../../errors.ts'
import { isImported } from '../../import/accepted-files.ts'
import { getDefaultKubeconfigPath } from '../../kubernetes/commands/kubeconfig.ts'
import { deckArgs, defineSubcommand, realClusterArgs } from '../define-subcommand.ts'
import { present } from '../present.ts'

/** @throws UserError if the options conflict or the cluster can't be read */
async function resolveRealCluster(selection: TargetOptions, isSimulated: boolean): Promise<ClusterTarget | undefined> {
  if (selection.context === undefined) {
    if (selection.namespace !== undefined || selection.isWhole) {
      throw new UserError(
        `--${selection.isWhole ? 'all-namespaces' : 'namespace'} needs --context. ` +
          'Run "kubectl config get-contexts" to list your contexts',
      )
    }
    return undefined
  }
  if (isSimulated) throw new UserError("--cluster (simulated) and --context (real) can't be used together")
  const { resolveTarget } = await import('../../kubernetes/live/real-cluster/kubectl-proxy.ts')
  const { assertReadable } = await import('../../kubernetes/live/real-cluster/list-watch.ts')
  const target = await resolveTarget(selection)
  await assertReadable(target)
  return target
}

export default defineSubcommand({
  name: 'present',
  description: 'Start the presentation server with live reload',
  examples: [
    ['podium present talk.md', 'Present an article'],
    ['podium present talk.md --remote', 'Control the slides from your phone'],
    ['podium present --lang fr --short', 'Present the short Kubernetes talk in French'],
  ],
  args: {
    ...deckArgs,
    port: {
      type: 'string',
      alias: 'p',
      valueHint: 'number',
      description: 'Port to listen on (default: the first free port from 3030)',
    },
    remote: {
      type: 'string',
      valueHint: '[password]',
      description: 'Allow remote control from your network. A password is generated if you omit it',
    },
    cluster: {
      type: 'boolean',
      description: 'Let kubectl connect to the simulated cluster in interactive mode (key t)',
    },
    ...realClusterArgs,
    context: {
      type: 'string',
      valueHint: 'name',
      description: 'Show the real cluster of this kubeconfig context in interactive mode, read-only',
    },
    open: { type: 'boolean', default: true, negativeDescription: "Don't open a browser" },
  },
  async run({
    'article': path,
    lang,
    minutes,
    short = false,
    strict,
    port,
    remote,
    cluster = false,
    context,
    namespace,
    'all-namespaces': isWhole = false,
    open,
  }) {
    const article = path ?? (await loadProjectDecks(lang))?.[0]?.article
    const target = await resolveRealCluster({ context, namespace, isWhole }, cluster)
    const options = {
      port,
      remote,
      open,
      ...(cluster && { kubeconfig: getDefaultKubeconfigPath() }),
      ...(target && { target }),
    }
    if (article === undefined) assertNoMinutes(minutes)
    else if (!existsSync(article)) throw new UserError(`${article}:1: file not found`)
    await withReusableFolder(async folder => {
      const outDir = join(folder, 'deck')
      if (article === undefined) {
        const { createTalkCompiler } = await import('../talk-compiler.ts')
        const { findDeckPath, getTalkOutputFolder, talkArticles, watchedFiles } =
          await import('../../build/deck/talk-paths.ts')
        const talk = getTalkOutputFolder(outDir)
        process.exitCode = await present({
          entry: findDeckPath(lang ?? 'en', short, talk),
          compile: createTalkCompiler(lang ?? 'en', short, talk),
          watch: watchedFiles,
          articles: talkArticles,
          ...options,
        })
        return
      }
      const compiler = createWarmCompiler()
      let files: string[] = []
      // The editor can write the article, so it is disabled with --remote. It writes only Markdown.
      const editor =
        remote === undefined && !isImported(article)
          ? await serveEditor({ path: resolve(article), files: () => files })
          : undefined
      const assertWhole = createPartialSaveGuard()
      const watched = [resolve(article), findProjectConfig()].filter(file => file !== undefined)
      process.exitCode = await present({
        entry: join(outDir, `${basename(article, extname(article))}.md`),
        compile: async () => {
          if (!isImported(article)) await assertWhole(article)
          const deck = await compiler.compile({
            article,
            options: { outDir, short, language: lang, minutes: parseMinutes(minutes), warnIfNoLanguage: true },
          })
          files = deck.dependencies
          watched.push(...deck.dependencies.filter(path => !watched.includes(path)))
          reportNotices([deck])
          return strict ? reportWarnings([deck], true)[0]!.warnings : deck.warnings
        },
        watch: watched,
        articles: isImported(article) ? [] : [resolve(article)],
        editorUrl: editor?.url,
        ...options,
      }).finally(() => editor?.close())
    })
  },
})

import type { Illustration } from '#compiler'
import { resolve } from 'node:path'
import { UserError } from '#base/errors'
import { deckArgs, defineSubcommand } from '#cli/commands'
import { logSummary } from '#cli/log'
import { createTextLookup, readSource } from '#cli/sources'
import { languages, resolveLanguage } from '#client/messages'
import { collectAssetRequests, compile, SCENE_BLOCK } from '#compiler'
import { resolveSceneBlock } from '#live/resolve-block'
import { assertNoBlockingWarnings } from '../deck/assert-no-blocking-warnings.ts'
import { describeScene } from '../scene-files/describe-scene.ts'
import { listSceneNames } from '../scene-files/find-scene-files.ts'

async function printBuiltInScenes(lang = 'en'): Promise<void> {
  for (const name of listSceneNames()) console.log(`${name}\n  ${await describeScene(name, resolveLanguage(lang))}`)
  logSummary('\nTo use one, write <!-- slide: scene NAME -->. To animate your own commands, write a ```scene block')
}

async function printCaptions(article: string, lang?: string, allowLeaks?: boolean): Promise<void> {
  const path = resolve(article)
  const findText = createTextLookup(path)
  const { source } = await readSource(path, article)
  const { requests, language } = collectAssetRequests(source, article, findText)
  const blocks = requests.filter(({ config }) => config.scene === SCENE_BLOCK)
  if (blocks.length === 0)
    throw new UserError(`${article}: no scene blocks found. Add a \`\`\`scene code block with kubectl commands`)

  const illustrations = new Map<string, Illustration>()
  const listings: string[] = []
  for (const block of blocks) {
    const context = { article, findText, language: lang ?? language ?? 'en' }
    const { illustration, listing } = await resolveSceneBlock(block, context)
    illustrations.set(block.key, illustration)
    listings.push([`${article}:${block.line}`, ...listing].join('\n'))
  }

  assertNoBlockingWarnings(compile(source, { file: article, findText, illustrations }).warnings, allowLeaks)
  console.log(listings.join('\n\n'))
}

export default defineSubcommand({
  name: 'scenes',
  examples: [
    ['podium scenes --lang fr', 'Describe each built-in scene, in French'],
    ['podium scenes talk.md', 'Print the numbered captions of the scene blocks in talk.md, ready to paste'],
  ],
  args: {
    'article': {
      ...deckArgs.article,
      description: 'Path of an article with "scene" code blocks (default: the built-in scenes)',
    },
    'lang': { type: 'string', valueHint: 'code', description: `Language of the captions: ${languages.join(' or ')}` },
    'allow-leaks': deckArgs['allow-leaks'],
  },
  run: ({ article, lang, 'allow-leaks': allowLeaks }) =>
    article === undefined ? printBuiltInScenes(lang) : printCaptions(article, lang, allowLeaks),
})

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { buildReadingView, parseSceneBlock } from '#compiler'
import config from '../../deck.config.ts'
import { renderForReadingView } from '../../packages/kubernetes/src/reading-view/render-for-reading-view.ts'
import { loadBlockFrames } from '../../packages/live/src/scene-block/load-scene-block.ts'

const readBlocks = (article: string) =>
  [...readFileSync(join(projectRoot, article), 'utf8').matchAll(/^```scene\n([\s\S]*?)\n```$/gm)].map(
    ([, block = '']) => block,
  )

/** A command may wrap onto several lines. */
const compact = (markup: string) => markup.replace(/<[^>]*>|\s/g, '')

it.each(config.decks)('shows the commands of each scene block in the reading view in $language', async deckConfig => {
  const { article } = deckConfig
  const reading = buildReadingView(readFileSync(join(projectRoot, article), 'utf8'), { file: article, deckConfig })
  const ids = ['rolling-update', 'bad-rollout']
  const passages = reading.passages.filter(({ id }) => ids.includes(id))
  const { pictures } = await renderForReadingView({ ...reading, passages }, { hasPlayground: false })
  const blocks = readBlocks(article)
  expect(blocks).toHaveLength(ids.length)
  for (const [index, id] of ids.entries()) {
    const { steps } = pictures.get(id)!
    const altTexts = steps.map(({ altText }) => altText).join(' ')
    const drawings = (['wide', 'portrait'] as const).map(shape => steps.map(({ frame }) => frame[shape]).join(''))
    for (const { text } of parseSceneBlock(blocks[index]!).commands)
      for (const shown of [altTexts, ...drawings]) expect(compact(shown)).toContain(compact(text))
  }
})

it('prints a step of the rolling update in which both versions serve visitors', async () => {
  const [block = ''] = readBlocks(config.decks[0]!.article)
  const { played, frames } = await loadBlockFrames(parseSceneBlock(block), 'en')
  const versionCounts = played.steps
    .filter((_, index) => frames[index]!.isPrinted)
    .map(({ state: { pods, endpoints = {} } }) =>
      Object.keys(endpoints)
        .filter(id => endpoints[id])
        .map(id => pods[id]!.image),
    )
    .map(images => new Set(images).size)
  expect(versionCounts).toContain(2)
})

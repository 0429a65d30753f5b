import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import config from '../../deck.config.ts'
import { readMessages } from '../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'
import { loadScene } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'

const root = join(import.meta.dirname, '../..')

/** Returns the audience questions that have a scene, with their choices. */
function readQuestions(deck: string) {
  return parseSync(readFileSync(join(root, deck), 'utf8'), deck)
    .slides.filter(({ frontmatter, content }) => frontmatter.layout === 'question' && content.includes('<Scene '))
    .map(({ frontmatter, content }) => ({
      id: String(frontmatter.routeAlias),
      scene: /<Scene name="([^"]+)"/.exec(content)![1]!,
      choices: [...content.matchAll(/^- (.+)$/gm)].map(([, words]) => words!),
    }))
}

describe.each(config.decks.map(({ language, output }) => ({ language: language as 'en' | 'fr', output })))(
  'an audience question ($language)',
  ({ language, output }) => {
    it.each(readQuestions(output))('$id offers the exact answer that $scene computes', async ({ scene, choices }) => {
      const [first] = playScene(await loadScene(scene))
      const right = createTranslator(language, readMessages(language))(first!.answer!)
      expect(choices.filter(choice => choice === right)).toHaveLength(1)
    })
  },
)

/** Runs in a clone. Prints the cache keys of the slides and the pages of each language of the talk, if they have any. */
import process from 'node:process'
import { hashContent } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import talk from '../../deck.config.ts'
import { getInstallationHash } from '../../packages/cli/src/installation-hash.ts'
import { readDeckInputs } from '../../packages/cli/src/site/deck-inputs.ts'

const decks = talk.decks.map(({ article, output, language }) => ({
  entry: resolveProjectPath(output),
  path: resolveProjectPath(article),
  title: 'The talk',
  language,
  dependencies: [],
}))

const keys: Record<string, string> = {}
for (const deck of decks) {
  const inputs = await readDeckInputs(deck, { decks, address: undefined, notes: false, hasPlayground: true })
  if (!inputs) continue

  for (const step of ['slides', 'pages'] as const)
    keys[`${deck.language} ${step}`] = hashContent(JSON.stringify([getInstallationHash(), inputs[step]]))
}
process.stdout.write(JSON.stringify(keys))

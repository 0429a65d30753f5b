/** Runs in a clone. Compiles a deck, and prints the text of its captions and notes, and of its reading view. */
import { readFileSync } from 'node:fs'
import process from 'node:process'
import talk from '../../deck.config.ts'
import { loadCommand } from '../../packages/cli/src/command-list.ts'
import { prepareReading } from '../../packages/cli/src/reading-view/build.ts'
import { listShownCaptions } from '../../packages/cli/src/reading-view/shown-captions.ts'
import { borrowCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'
import { listPrintedSteps } from '../../packages/client/src/picture-steps.ts'

const deck = talk.decks.find(({ language }) => language === process.argv[2])!
process.env.PODIUM_QUIET = '1'
// eslint-disable-next-line antfu/no-top-level-await -- this file is a script
await (await loadCommand('deck')).execute(['--out', '.', '--lang', deck.language])

// eslint-disable-next-line antfu/no-top-level-await -- this file is a script
const slides = await readSlides(deck.output)
for (const { content, frontmatter } of slides) borrowCaptions(content, frontmatter, deck.language)

const captioned = slides.filter(({ frontmatter }) => frontmatter.captions ?? frontmatter.borrowedCaptions)
// eslint-disable-next-line antfu/no-top-level-await -- this file is a script
const { reading, context } = await prepareReading({
  source: readFileSync(deck.article, 'utf8'),
  file: deck.article,
  deckConfig: deck,
  links: {},
  slideOf: () => undefined,
})

const outputs = {
  slides: JSON.stringify(captioned.map(({ frontmatter }) => frontmatter.captions ?? frontmatter.borrowedCaptions)),
  notes: slides.map(({ note }) => note).join('\n'),
  reading: reading.passages
    .flatMap(passage => [passage.bodyHtml, ...listShownCaptions(passage, context.pictures)])
    .join('\n'),
  handout: [...context.pictures.values()]
    .flatMap(({ steps }) => listPrintedSteps(steps).map(({ caption }) => caption))
    .join('\n'),
}
process.stdout.write(JSON.stringify(outputs))

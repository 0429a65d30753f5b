// @module-tag full
import { utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import {
  addChecksumBlock,
  readChecksumBlock,
  removeChecksumBlock,
} from '../../packages/cli/src/slidev/checksum-block.ts'
import { createClone, readText, runNode } from './create-clone.ts'
import { getArticlePath } from './small-talk.ts'

/** Creates the plugin as Slidev does, then saves the article twice if it is named. */
const START = `import { appendFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { createStaleDeckPlugin } from './packages/cli/src/slidev/stale-deck-plugin.ts'

const [deck, saved] = process.argv.slice(2)
const plugin = await createStaleDeckPlugin({ entry: resolve(deck), userRoot: process.cwd() })
for (const text of saved ? ['More.', 'Even more.'] : []) {
  appendFileSync(saved, text)
  plugin.watchChange(resolve(saved))
}`

function openClone() {
  const clone = createClone()
  writeFileSync(join(clone, 'start.js'), START)

  const edit = (file: string, change: (text: string) => string) =>
    writeFileSync(join(clone, file), change(readText(clone, file)))
  const start = (...args: string[]) => runNode(clone, '--import', './scripts/typescript.js', 'start.js', ...args).stderr
  return { clone, edit, start }
}

const editFirstHeading = (text: string) => text.replace(/^#+ /m, '$&New: ')

it('says nothing about a newer file time, other line endings or a hand edit', () => {
  const { clone, edit, start } = openClone()
  utimesSync(join(clone, 'slides.md'), 0, 0)
  edit(getArticlePath('en'), text => `\uFEFF${text.replaceAll('\n', '\r\n')}`)
  expect(start('slides.md')).toBe('')

  edit('slides.md', text => `${text}\n# Mine\n`)
  expect(start('slides.md')).toBe('')
})

it('says nothing about a deck of 0.13.0, which lists no sections', () => {
  const { edit, start } = openClone()
  edit('slides.md', text => {
    const entries = readChecksumBlock(text)?.entries?.filter(entry => !entry.startsWith('source:')) ?? []
    return addChecksumBlock(removeChecksumBlock(text), entries)
  })

  expect(start('slides.md')).toBe('')
})

it('names the article and the command for the stale deck only', () => {
  const { edit, start } = openClone()
  edit(getArticlePath('fr'), editFirstHeading)

  expect(start('slides.md')).toBe('')
  expect(start('slides.fr.md')).toBe(
    `warning: slides.fr.md: these slides are stale, because ${getArticlePath('fr')} has changed. To update them, run "npm run deck"\n`,
  )

  edit('slides.fr.md', text => `${text}\n# Mine\n`)
  expect(start('slides.fr.md')).toContain('keep your edits, run "npm start"')
})

it('warns once when the article is saved while Slidev runs', () => {
  expect(
    openClone()
      .start('slides.md', getArticlePath('en'))
      .match(/are stale/g),
  ).toHaveLength(1)
})

it("says nothing under Podium's own commands", () => {
  const { edit, start } = openClone()
  edit(getArticlePath('en'), editFirstHeading)
  edit('start.js', text => `process.env.PODIUM_WORKING_DIRECTORY = process.cwd()\n${text}`)

  expect(start('slides.md')).toBe('')
})

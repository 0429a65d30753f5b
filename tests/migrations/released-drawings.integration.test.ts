import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { addReleasedDefinition } from '../../packages/cli/src/upgrade/released-illustrations.ts'
import { renderPortrait } from '../../talk/components/render-portrait.ts'
import { createClone, readText, runNode } from '../talk/create-clone.ts'

const BARE_METAL = `import { createPart } from '#kubernetes/drawing'
import { drawPod } from './shapes.ts'

export function drawBareMetal() {
  return ['Y', 'Z'].map(letter => ({ parts: [createPart(letter, drawPod(200, 150, 100, letter))] }))
}`

const NODE_JARS = `export { drawNoRoom } from './node-jars/draw-no-room.ts'
export { drawNodeChoice } from './node-jars/draw-node-choice.ts'
export { drawNodeQuestion } from './node-jars/draw-node-question.ts'
export { drawRoomAtNight } from './node-jars/draw-room-at-night.ts'`

/** It imports every helper that the stories of 0.13.0 had. */
const NO_ROOM = `import { createPart } from '#kubernetes/drawing'
import { createEveningParts } from './evening-parts.ts'
import { asks } from './story.ts'
import { mine, onMine } from './styles.ts'

export { createJarLayout } from './jar-layout.ts'
export { layOutQuestion } from './question-layout.ts'

export function drawNoRoom(language, isPortrait) {
  const { block, jar } = createEveningParts(language, 300, 35, isPortrait)
  return [{ parts: [jar(0), createPart('mine', block(0, 2, asks, mine, 'Z', onMine))] }]
}`

const INSPECT = `import { readFileSync } from 'node:fs'
import { findComponentFile } from './packages/cli/src/component-files.ts'
import { countClicks } from './packages/cli/src/illustration-files.ts'
import { loadIllustrations } from './packages/kubernetes/src/reading-view/render-for-reading-view.ts'
import { createIllustrationTagsPlugin } from './packages/kubernetes/src/vite/illustration-tags-plugin.ts'

const file = findComponentFile('BareMetal')
const { render } = await loadIllustrations()
console.log(JSON.stringify({
  clicks: countClicks('BareMetal'),
  browserCode: createIllustrationTagsPlugin().transform.handler(readFileSync(file, 'utf8'), file).code,
  steps: await render({ component: 'BareMetal' }, 'en'),
  jars: await render({ component: 'NodeJars', props: { tells: 'question', view: 'verdicts' } }, 'en'),
  story: await render({ component: 'NodeJars', props: { tells: 'no-room' } }, 'en'),
}))`

it('shows the drawings of 0.13.0 that a merge kept, which have no definition', { timeout: 600_000 }, () => {
  const clone = createClone()
  writeFileSync(join(clone, 'talk/components/illustrations/bare-metal.ts'), BARE_METAL)
  writeFileSync(join(clone, 'talk/components/illustrations/node-jars.ts'), NODE_JARS)
  writeFileSync(join(clone, 'talk/components/illustrations/node-jars/draw-no-room.ts'), NO_ROOM)
  writeFileSync(join(clone, 'inspect.js'), INSPECT)

  const { stdout, stderr, status } = runNode(clone, '--import', './scripts/typescript.js', 'inspect.js')
  expect(status, stderr).toBe(0)

  const { clicks, browserCode, steps, jars, story } = JSON.parse(stdout)
  expect(clicks).toBe(1)
  expect(browserCode).toContain('createIllustrationTag("BareMetal", { clicks: 1')
  expect(steps[1].frame).toEqual({ wide: expect.stringContaining('>Z<'), portrait: expect.stringContaining('>Z<') })
  expect(jars).toHaveLength(2)
  expect(story[0].frame.wide).toContain('>Z<')
  expect(readText(clone, 'talk/components/illustrations/bare-metal.ts')).toBe(BARE_METAL)
})

it('adds only the import if a merge kept only the imports', () => {
  const source = `${BARE_METAL}\nexport default defineIllustration({ clicks: 1, draw: drawBareMetal })`

  expect(addReleasedDefinition(source, 'bare-metal.ts')).toBe(
    `${source}\nimport { defineIllustration } from '#kubernetes/drawing'`,
  )
})

it.each([
  ["Podium's own file", readText(resolveProjectPath('talk/components/illustrations/bare-metal.ts'))],
  ['a file whose function was renamed', BARE_METAL.replace('drawBareMetal', 'drawMine')],
])('adds nothing to %s', (_, source) => {
  expect(addReleasedDefinition(source, 'bare-metal.ts')).toBe(source)
})

it("takes the call of 0.13.0's render-static.ts, which passes no portrait box", async () => {
  expect(await renderPortrait('Mine', { parts: [] }, false)).toBeUndefined()
})

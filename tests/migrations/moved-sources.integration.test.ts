/** What users added to a clone of 0.9.0, where it is after a merge. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { createClone, readText, runNode } from '../talk/create-clone.ts'

function createEditedClone(files: Record<string, string>): string {
  const clone = createClone()
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(clone, path)), { recursive: true })
    writeFileSync(join(clone, path), text)
  }
  return clone
}

function runPodium(clone: string, ...args: string[]) {
  const { status, stderr } = runNode(clone, 'bin/podium.js', ...args, '--strict', '--quiet')
  return { status, stderr }
}

it('plays a scene whose helper Git has moved into a package', () => {
  const clone = createEditedClone({
    'talk/scenes/mine.ts': `import scene from './scheduler-decision.ts'
import { letter } from './scheduler/my-helper.ts'

if (letter !== 'B') throw new Error(letter)
export default { ...scene, name: 'mine' }
`,
    'packages/components/src/scheduler/my-helper.ts': `import { getPodLetter } from '../../../src/kubernetes/scenes/pod-letters.ts'

export const letter = getPodLetter('fvqk5')
`,
  })
  const script = `const { loadScene } = await import('./packages/kubernetes/src/scene-files/presenter-cues.ts')
console.log((await loadScene('mine')).name)`

  expect(runNode(clone, '--input-type=module', '--eval', script)).toMatchObject({ stdout: 'mine\n', status: 0 })
})

it('loads a scene that imports both podium-slides/scene and a moved file', () => {
  const clone = createEditedClone({
    'scenes/mine.ts': `import { defineScene } from 'podium-slides/scene'
import { getPodLetter } from '../packages/kubernetes/src/scenes/pod-letters.ts'

export default defineScene({ name: 'mine', captions: { en: { pod: getPodLetter('fvqk5') } }, script() {} })
`,
  })
  const script = `const { loadScene } = await import('./packages/kubernetes/src/scene-files/presenter-cues.ts')
console.log((await loadScene('mine')).name)`

  expect(runNode(clone, '--input-type=module', '--eval', script)).toMatchObject({ stdout: 'mine\n', status: 0 })
})

it('resolves a moved file that a custom slide imports', () => {
  const clone = createEditedClone({
    'a.md': '---\ntitle: Pods\nlang: en\n---\n\n## Mine\n\n<!-- slide: file mine.slide.md -->\n',
    'mine.slide.md': `# Pod {{ getPodLetter('fvqk5') }}

<script setup>
import { getPodLetter } from './packages/kubernetes/src/scenes/pod-letters.ts'
</script>
`,
  })

  expect(runPodium(clone, 'deck', 'a.md')).toEqual({ status: 0, stderr: '' })

  const stub = /from '(.+)'/.exec(readText(clone, 'decks/own/mine.slide.md'))![1]!
  expect(readText(clone, join('decks/own', stub))).toContain('packages/scenes/src/frames/pod-letters.ts')
})

it('exports an article although Git has moved a layout with released imports', async () => {
  const clone = createEditedClone({
    'packages/client/src/slidev/layouts/mine.vue': `<script setup lang="ts">
import SlideFrame from '../../../components/slide/SlideFrame.vue'
</script>

<template><SlideFrame layout="mine"><slot /></SlideFrame></template>
`,
    'tea.md': '---\ntitle: Tea\nlang: en\n---\n\n## Brewing\n\nUse water that has just boiled.\n',
  })

  expect(runPodium(clone, 'export', 'tea.md')).toEqual({ status: 0, stderr: '' })
  expect((await readPdf(readFileSync(join(clone, 'tea.pdf')))).pages.join(' ')).toContain('has just boiled')
}, 600_000)

it('checks a copy of an illustration, and a component with maxSteps', () => {
  const clone = createEditedClone({
    'a.md': '---\ntitle: Keys\nlang: en\n---\n\n## Mine\n\n<!-- slide: file mine.slide.md -->\n',
    'mine.slide.md': '# Mine\n\n<MyKeys at="2" />\n\n<SchedulerDecision :max-steps="8" />\n',
  })
  const copy = readText(clone, 'components/illustrations/ControlLoop.vue')
    .replace('packages/scenes/src/illustration/', 'talk/components/illustrations/')
    .replace('packages/client/src/', 'src/components/')
  writeFileSync(join(clone, 'components/illustrations/MyKeys.vue'), copy)

  expect(runPodium(clone, 'check', 'a.md')).toEqual({ status: 0, stderr: '' })
})

it('still reads a translation that is in src/locales', () => {
  const clone = createEditedClone({ 'src/locales/de.yaml': 'reading:\n  answer: Antwort\n' })
  const script = `const { getMessages } = await import('#client/messages')
console.log(getMessages('reading', 'de')('answer'))`

  expect(runNode(clone, '--input-type=module', '--eval', script).stdout).toBe('Antwort\n')
})

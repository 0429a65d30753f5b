import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

function compileSection(body: string) {
  return compile(`---\ntitle: T\nlang: en\n---\n\n## Topic\n\n${body}\n`, { file: 'a.md' }).slides.slice(1, -1)
}

const FILLER = 'A queue holds every job until one of the workers has enough free memory to run it to the end. '

describe('a long caption', () => {
  it.each(['Similarly,', 'Conversely,', 'On the other hand,'])('does not start a slide with "%s"', opening => {
    const premise = 'The writer waits while the queue has no room for more.'
    const text = `${FILLER.repeat(4)}${premise} ${opening} the reader waits while the queue is empty. See below:`
    const slides = compileSection(`${text}\n\n\`\`\`js\nawait queue.take()\n\`\`\``)
    expect(toPlainText(slides.at(-1)!.body[0]!).slice(0, premise.length)).toBe(premise)
  })
})

describe('long YAML', () => {
  it('breaks before a key whose list is not indented', () => {
    const yaml = `name: ci\nhosts:\n${'- name: a\n  port: 1\n'.repeat(6)}jobs:\n- name: b\n  env:\n${'    key: 1\n'.repeat(15)}`
    const parts = compileSection(`\`\`\`yaml\n${yaml}\`\`\``).map(({ body }) => toPlainText(body))
    expect(parts).toEqual([expect.stringMatching(/^name: ci/), expect.stringMatching(/^jobs:/)])
  })
})

describe('the slides of one list', () => {
  it('have one layout and font size, however many sentences each has', () => {
    const items = [1, 3, 1, 3].map((count, index) => `- **Part ${index}** – ${FILLER.repeat(count)}`)
    const [, ...slides] = compileSection(items.join('\n'))

    expect(slides.map(({ layout }) => layout)).toEqual(['long-list', 'long-list', 'long-list', 'long-list'])
    expect(new Set(slides.map(({ props }) => props.textSize)).size).toBe(1)
    expect(slides.map(({ body }) => body.length)).toEqual([1, 3, 1, 3])
  })
})

import { describe, expect, it } from 'vitest'
import { buildReadingView, compile } from '../../../index.ts'

function publish(body: string) {
  const source = `# Pumps\n\n## A pump\n\n${body}\n`
  const options = {
    file: 'a.md',
    findImage: (url: string) => ({ url, width: 800, height: 500 }),
    findText: () => 'shown()\nZQ()\n',
  }
  const { text, warnings } = compile(source, options)
  return { text, warnings, reading: JSON.stringify(buildReadingView(source, options).passages) }
}

describe('a MyST directive with YAML options', () => {
  it.each(['```', ':::'])('gives a figure in %s only its caption', fence => {
    const options = '---\nwidth: 400px # ZQ\nalign: center\nalt: >\n  A red\n  pump\n---'
    const { text, reading, warnings } = publish(`${fence}{figure} a.png\n${options}\nSeen from above.\n${fence}`)

    for (const output of [text, reading]) {
      expect(output).toContain('Seen from above.')
      expect(output).toContain('A red pump')
      expect(output).not.toMatch(/400px|align:|ZQ/)
    }
    expect(warnings).toEqual([])
  })

  it('leaves them out of an admonition', () => {
    const { reading } = publish('```{note}\n---\nname: ZQ\n---\nMind the valve.\n```')

    expect(reading).toContain('Mind the valve.')
    expect(reading).not.toContain('ZQ')
  })

  it('includes only the lines that they select', () => {
    const { text, reading } = publish('```{literalinclude} a.py\n---\nlines: 1\n---\n```')

    expect(text).toContain('shown()')
    expect(text + reading).not.toContain('ZQ')
  })

  it.each([
    ['```{code-block} yaml\n---\nkind: Pod\n---\nkind: Job\n```', 'Pod'],
    ['```{note}\n---\nMind the valve: it sticks.\n\n---\n```', 'Mind the valve'],
  ])('keeps content between rules in %j', (body, content) => {
    expect(publish(body).reading).toContain(content)
  })
})

import type { Json } from '../../../src/model/deck-config.ts'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { formatYaml } from '../../../src/output/slidev/format-yaml.ts'

it('writes front matter as a person would', () => {
  const data = {
    title: 'etcd: where?',
    layout: 'picture',
    lang: 'no',
    clock: ['3:07', '3:13'],
    captions: ['B has a key, like every object.'],
    read: [{ text: 'The docs', href: 'https://etcd.io/' }],
  }
  expect(formatYaml(data)).toEqual([
    'title: "etcd: where?"',
    'layout: picture',
    'lang: "no"',
    'clock: ["3:07", "3:13"]',
    'captions:',
    '  - B has a key, like every object.',
    'read:',
    '  - text: The docs',
    '    href: https://etcd.io/',
  ])
})

it('reads back unchanged, and never ends the front matter', async () => {
  const text = fc.string({
    unit: fc.constantFrom(...'aé0 -:#,[]{}"\'\\\n\t&*!|>%@`?.\u00A0\u2028', 'null', 'No', '---'),
  })
  const { value } = fc.letrec<{ value: Json }>(tie => ({
    value: fc.oneof({ maxDepth: 3 }, text, fc.integer(), fc.array(tie('value')), fc.dictionary(text, tie('value'))),
  }))
  await fc.assert(
    fc.property(value, key => {
      const yaml = formatYaml({ key }).join('\n')
      expect(parse(yaml)).toEqual({ key })
      expect(yaml).not.toContain('---')
    }),
    { numRuns: 500 },
  )
})

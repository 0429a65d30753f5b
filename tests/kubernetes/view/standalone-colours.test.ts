import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { getStandaloneColourCss } from '#cli/markup'

const DRAWING_SOURCES = ['packages/scenes/src/draw/**/*.ts', 'packages/components/src/**/*.ts']
const RE_COLOUR_VARIABLE = /(?<=var\()--(?!font)[\w-]+(?=\))/g

// A shape whose variable is undefined is painted in the text's colour.
it('defines the colours that scenes use in a standalone SVG file', async () => {
  const css = await getStandaloneColourCss()
  const files = globSync(DRAWING_SOURCES.map(pattern => resolveProjectPath(pattern)))
  const variables = files.flatMap(file => readFileSync(file, 'utf8').match(RE_COLOUR_VARIABLE) ?? [])

  expect(variables).toContain('--paper')
  expect(variables.filter(name => !css.includes(`${name}:`))).toEqual([])
})

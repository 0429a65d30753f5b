// @module-tag slow
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { findComponentFile } from '../../packages/cli/src/component-files.ts'
import { readProps } from '../../packages/cli/src/deck/tags/read-props.ts'
import { countClicks } from '../../packages/cli/src/illustration-files.ts'
import { loadIllustrations } from '../../packages/kubernetes/src/reading-view/render-for-reading-view.ts'
import { ILLUSTRATION_VIEWS } from './illustration-frames.ts'

const getTalkFile = (name: string) => resolveProjectPath(`talk/components/illustrations/${name}.ts`)

it.each(ILLUSTRATION_VIEWS)(
  '$component $props draws the $clicks clicks that it declares',
  async ({ clicks, ...slide }) => {
    const steps = await (await loadIllustrations()).render(slide, 'en')

    expect(steps).toHaveLength(clicks + 1)
    expect(countClicks(slide.component, slide.props)).toBe(clicks)
  },
)

it('makes a tag of a definition, unless a component has its name, and none of a helper', () => {
  expect(findComponentFile('BareMetal')).toBe(getTalkFile('bare-metal'))
  expect(findComponentFile('NodeJars')).toBe(resolveProjectPath('components/illustrations/NodeJars.vue'))
  expect(readFileSync(getTalkFile('shapes'), 'utf8')).toContain('export function')
  expect(findComponentFile('Shapes')).toBeUndefined()
})

it('takes a view only if the definition has views', () => {
  expect(readProps(getTalkFile('etcd-keys'))).toContain('view')
  expect(readProps(getTalkFile('bare-metal'))).not.toContain('view')
})

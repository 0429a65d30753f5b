import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { resolveReleasedImport } from '../src/upgrade/resolve-released-import.ts'

it.each([
  ['./packages/cli/src/build/deck/compile.ts', 'deck/compile.ts'],
  ['./packages/cli/src/build/pdf/read-pdf.ts', 'export/pdf/read-pdf.ts'],
  ['./packages/cli/src/build/slide-export/export-png.ts', 'export/export-png.ts'],
  ['./src/build/log.ts', 'log/log.ts'],
])('resolves the released path %s', (specifier, path) => {
  const resolved = resolveReleasedImport(specifier, resolveProjectPath('deck.config.ts'))
  expect(resolved).toBe(resolveProjectPath(`packages/cli/src/${path}`))
})

it.each([
  ['live/ui/host.ts', 'live/src/ui/host.ts'],
  ['scenes/frame.ts', 'scenes/src/frames/frame.ts'],
  ['scenes/scene-tags.ts', 'components/src/scene-tags.ts'],
  ['view/controls/play-change.ts', 'components/src/controls/play-change.ts'],
  ['view/draw/scene.ts', 'kubernetes/src/compat/draw-scene.ts'],
  ['view/draw/shapes.ts', 'scenes/src/draw/shapes.ts'],
])('resolves %s of the single Kubernetes package', (released, path) => {
  for (const folder of ['./src/kubernetes', './packages/kubernetes/src']) {
    const resolved = resolveReleasedImport(`${folder}/${released}`, resolveProjectPath('deck.config.ts'))
    expect(resolved).toBe(resolveProjectPath(`packages/${path}`))
  }
})

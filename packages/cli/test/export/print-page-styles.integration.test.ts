import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { listFilesRecursively } from '#base/cache'
import { getRendererFolder } from '../../src/export/pdf/prebuilt/renderer-folder.ts'

/** A compound selector that starts with html, body or :root, and has `:has(`. */
const RE_ROOT_HAS = /(?<![\w.#-])(?:html|body|:root)(?![\w-])[^\s,{}]{0,80}:has\(.{0,80}/g

it('has no :has() rule for html or body, with which each new slide would restyle all the others', async () => {
  const files = listFilesRecursively([await getRendererFolder('full')]).filter(file => file.endsWith('.css'))
  const css = files.map(file => readFileSync(file, 'utf8')).join('\n')

  expect(css).toContain('.print-slide-container')
  expect(css.match(RE_ROOT_HAS) ?? [], 'Move them to packages/client/src/slidev/viewer-layout.css').toEqual([])
})

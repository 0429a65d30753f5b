import { mkdir, mkdtempDisposable, readdir, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'vite'
import { expect, it } from 'vitest'
import { createRemoveUnusedCopiesPlugin } from '../../src/slidev/remove-unused-copies.ts'

it("publishes the copies that a slide names and the user's own files, but not those of a removed slide", async () => {
  await using root = await mkdtempDisposable(join(tmpdir(), 'podium-copies-'))
  await mkdir(join(root.path, 'public/own'), { recursive: true })
  await writeFile(join(root.path, 'index.html'), '<p>Slides</p>')
  for (const name of ['0123abcd.png', '89abcdef.png', 'logo.png'])
    await writeFile(join(root.path, 'public/own', name), name)

  const slides = [{ frontmatter: { image: '/own/0123abcd.png' }, content: '' }]
  const plugins = [createRemoveUnusedCopiesPlugin({ data: { slides } } as never)]
  await build({ root: root.path, configFile: false, logLevel: 'silent', plugins })

  expect(await readdir(join(root.path, 'dist/own'))).toEqual(['0123abcd.png', 'logo.png'])
})

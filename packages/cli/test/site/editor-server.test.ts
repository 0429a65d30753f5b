import { chmod, lstat, mkdir, mkdtemp, readdir, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { serveEditor } from '../../src/site/editor-server.ts'

let folder: string
let path: string
let server: Awaited<ReturnType<typeof serveEditor>>

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-desk-'))
  path = join(folder, 'bees.md')
  await writeFile(path, '# Bees\n')
  await writeFile(join(folder, 'bee.svg'), '<svg/>')
  const page = new Map([
    ['index.html', '<html lang="en">'],
    ['draw.html', '<html>'],
  ])
  server = await serveEditor(
    { path, files: () => [path, join(folder, 'bee.svg'), join(folder, 'missing.png')] },
    async () => page,
  )
})
afterAll(async () => {
  await server.close()
  await rm(folder, { recursive: true })
})

const request = (name: string, init?: RequestInit) => fetch(`${server.url}${name}`, init)
function save(text: string, version: string, origin = new URL(server.url).origin) {
  return request('article', { method: 'PUT', body: text, headers: { 'if-match': version, origin } })
}

describe('the editor server', () => {
  it('serves the article and its images, and nothing else', async () => {
    expect(await (await request('')).text()).toBe('<html data-served lang="en">')
    expect(await (await request('article')).text()).toBe('# Bees\n')
    expect(await (await request('files')).json()).toEqual({ article: 'bees.md', names: ['bee.svg', 'missing.png'] })
    expect(await (await request('files/0')).text()).toBe('<svg/>')
    const others = ['files/1', 'files/2', 'files/-1', 'files/../bees.md', 'bee.svg', '..%2farticle']
    expect(await Promise.all(others.map(async name => (await request(name)).status))).toEqual(others.map(() => 404))
    expect((await fetch(new URL('/article', server.url))).status).toBe(404)
  })

  it('lets the editor frame its diagram page, and nobody frame the editor', async () => {
    expect((await request('draw.html')).headers.get('x-frame-options')).toBe('SAMEORIGIN')
    expect((await request('')).headers.get('x-frame-options')).toBe('DENY')
  })

  it('saves the file unless another program changed it', async () => {
    const version = (await request('article')).headers.get('etag')!
    const saved = await save('# Bees and flowers\n', version)
    expect([saved.status, await readFile(path, 'utf8')]).toEqual([204, '# Bees and flowers\n'])
    await writeFile(path, '# Wasps\n')
    for (const old of [version, saved.headers.get('etag')!, '', '*'])
      expect((await save('# Mine\n', old)).status).toBe(412)
    expect(await readFile(path, 'utf8')).toBe('# Wasps\n')
  })

  it.skipIf(process.platform === 'win32')(
    'replaces the file atomically, keeping its permissions and following symlinks (needs symlinks: not Windows)',
    async () => {
      const targetFolder = join(folder, 'kept')
      await mkdir(targetFolder)
      await rename(path, join(targetFolder, 'wasps.md'))
      await symlink(join('kept', 'wasps.md'), path)
      await chmod(path, 0o640)
      const before = await stat(path)
      const { headers } = await request('article')
      expect((await save('# Hornets\n', headers.get('etag')!)).status).toBe(204)
      const after = await stat(path)
      expect((await lstat(path)).isSymbolicLink()).toBe(true)
      expect([after.mode, after.uid, after.gid]).toEqual([before.mode, before.uid, before.gid])
      expect(after.ino).not.toBe(before.ino)
      expect(await readdir(targetFolder)).toEqual(['wasps.md'])
      expect(await readFile(path, 'utf8')).toBe('# Hornets\n')
      await writeFile(path, '# Wasps\n')
    },
  )

  // File permissions don't apply to root.
  it.skipIf(process.platform === 'win32' || process.getuid?.() === 0)(
    'reports why a save failed (needs file permissions: not Windows or root)',
    async () => {
      const { headers } = await request('article')
      const trySave = async () => {
        const response = await save('# Hornets\n', headers.get('etag')!)
        return [response.status, await response.text()]
      }
      await chmod(path, 0o440)
      expect(await trySave()).toEqual([409, 'file'])
      await chmod(path, 0o640)
      await chmod(join(folder, 'kept'), 0o550)
      expect(await trySave()).toEqual([409, 'folder'])
      await chmod(join(folder, 'kept'), 0o750)
      expect(await readFile(path, 'utf8')).toBe('# Wasps\n')
    },
  )

  it('rejects cross-site requests', async () => {
    const { headers } = await request('article')
    expect((await save('# Theirs\n', headers.get('etag')!, 'http://localhost:1')).status).toBe(404)
    expect((await request('article', { headers: { 'sec-fetch-site': 'cross-site' } })).status).toBe(404)
    expect(await readFile(path, 'utf8')).toBe('# Wasps\n')
  })
})

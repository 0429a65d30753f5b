import { chmod, lstat, mkdir, mkdtemp, readdir, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { serveDesk } from '../../src/cli/site/desk-server.ts'

let folder: string
let path: string
let desk: Awaited<ReturnType<typeof serveDesk>>

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-desk-'))
  path = join(folder, 'bees.md')
  await writeFile(path, '# Bees\n')
  await writeFile(join(folder, 'bee.svg'), '<svg/>')
  const page = new Map([['index.html', '<html lang="en">']])
  desk = await serveDesk(
    { path, files: () => [path, join(folder, 'bee.svg'), join(folder, 'missing.png')] },
    async () => page,
  )
})
afterAll(async () => {
  desk.close()
  await rm(folder, { recursive: true })
})

const ask = (name: string, init?: RequestInit) => fetch(`${desk.url}${name}`, init)
function save(text: string, version: string, origin = new URL(desk.url).origin) {
  return ask('article', { method: 'PUT', body: text, headers: { 'if-match': version, origin } })
}

describe('the desk over a file of this machine', () => {
  it('gives the article with its pictures, and nothing else', async () => {
    expect(await (await ask('')).text()).toBe('<html data-served lang="en">')
    expect(await (await ask('article')).text()).toBe('# Bees\n')
    expect(await (await ask('files')).json()).toEqual({ article: 'bees.md', names: ['bee.svg', 'missing.png'] })
    expect(await (await ask('files/0')).text()).toBe('<svg/>')
    const others = ['files/1', 'files/2', 'files/-1', 'files/../bees.md', 'bee.svg', '..%2farticle']
    expect(await Promise.all(others.map(async name => (await ask(name)).status))).toEqual(others.map(() => 404))
    expect((await fetch(new URL('/article', desk.url))).status).toBe(404)
  })

  it('writes the file, unless another program has since', async () => {
    const version = (await ask('article')).headers.get('etag')!
    const saved = await save('# Bees and flowers\n', version)
    expect([saved.status, await readFile(path, 'utf8')]).toEqual([204, '# Bees and flowers\n'])
    await writeFile(path, '# Wasps\n')
    for (const old of [version, saved.headers.get('etag')!, '', '*'])
      expect((await save('# Mine\n', old)).status).toBe(412)
    expect(await readFile(path, 'utf8')).toBe('# Wasps\n')
  })

  it('puts another file into its place, with its rights, also behind a link', async () => {
    const kept = join(folder, 'kept')
    await mkdir(kept)
    await rename(path, join(kept, 'wasps.md'))
    await symlink(join('kept', 'wasps.md'), path)
    await chmod(path, 0o640)
    const before = await stat(path)
    const { headers } = await ask('article')
    expect((await save('# Hornets\n', headers.get('etag')!)).status).toBe(204)
    const after = await stat(path)
    expect((await lstat(path)).isSymbolicLink()).toBe(true)
    expect([after.mode, after.uid, after.gid]).toEqual([before.mode, before.uid, before.gid])
    expect(after.ino).not.toBe(before.ino)
    expect(await readdir(kept)).toEqual(['wasps.md'])
    expect(await readFile(path, 'utf8')).toBe('# Hornets\n')
    await writeFile(path, '# Wasps\n')
  })

  // Nothing keeps an administrator from writing.
  it.skipIf(process.platform === 'win32' || process.getuid?.() === 0)('says why nothing was written', async () => {
    const { headers } = await ask('article')
    const refused = async () => {
      const response = await save('# Hornets\n', headers.get('etag')!)
      return [response.status, await response.text()]
    }
    await chmod(path, 0o440)
    expect(await refused()).toEqual([409, 'file'])
    await chmod(path, 0o640)
    await chmod(join(folder, 'kept'), 0o550)
    expect(await refused()).toEqual([409, 'folder'])
    await chmod(join(folder, 'kept'), 0o750)
    expect(await readFile(path, 'utf8')).toBe('# Wasps\n')
  })

  it('takes nothing from a page of another site', async () => {
    const { headers } = await ask('article')
    expect((await save('# Theirs\n', headers.get('etag')!, 'http://localhost:1')).status).toBe(404)
    expect((await ask('article', { headers: { 'sec-fetch-site': 'cross-site' } })).status).toBe(404)
    expect(await readFile(path, 'utf8')).toBe('# Wasps\n')
  })
})

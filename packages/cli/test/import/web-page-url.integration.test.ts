import { Buffer } from 'node:buffer'
import { createCanvas } from '@napi-rs/canvas'
import { expect, it, vi } from 'vitest'
import { createSvg, serveImages } from '../remote-images/image-server.ts'
import { createSampleWebPage, PROSE } from './create-sample-web-page.ts'
import { importWebPage, writePage } from './import-web-page.ts'

it("requests only the page and its article's images", async () => {
  const article = `${PROSE}<p>Un café, <a href="next">puis</a>.</p><img src="a.svg"><img src="a.svg"><img hidden src="hidden.svg">${PROSE}`
  const head = '<link rel="stylesheet" href="a.css"><script src="a.js"></script>'
  const html = createSampleWebPage(article, head).replace('<nav>', '<nav><img src="logo.svg">')
  const { origin, listPaths } = await serveImages((response, path) => {
    if (path === '/old') return response.writeHead(301, { location: '/new/' }).end()
    if (path !== '/new/') return response.end(createSvg(path))
    return response.setHeader('content-type', 'text/html; charset=latin1').end(Buffer.from(html, 'latin1'))
  })

  const { markdown, omissions } = await importWebPage(`${origin}/old`)

  expect(listPaths()).toEqual(['/new/', '/new/a.svg', '/old'])
  expect(markdown).toContain(`Un café, [puis](${origin}/new/next).`)
  expect(markdown).toContain('![](1.svg)')
  expect(omissions).toContain('stylesheets that are remote')
})

it("downloads a local page's remote images only on request", async () => {
  const { origin, requests } = await serveImages()
  const page = writePage(createSampleWebPage(`${PROSE}<img src="${origin}/a.svg">`))

  expect((await importWebPage(page)).omissions).toMatch(/a\.svg.*--download-images/)
  expect(requests).toHaveLength(0)
  expect((await importWebPage(page, true)).images).toHaveLength(1)
})

it("removes an image's metadata", async () => {
  const text = Buffer.from('\0\0\0\x09tEXtAuthor\0ZQ\0\0\0\0', 'latin1')
  const png = createCanvas(40, 40).encodeSync('png')
  const end = png.length - 12
  const { origin } = await serveImages(response =>
    response.end(Buffer.concat([png.subarray(0, end), text, png.subarray(end)])),
  )

  const { images } = await importWebPage(writePage(`${PROSE}<img src="${origin}/a.png">`), true)

  expect(images).toEqual([expect.not.stringContaining('Author')])
})

it.each([
  [200, 'application/octet-stream', '%PDF-1.7', 'it is a PDF'],
  [200, 'application/zip', 'PK', 'not a web page, but application/zip'],
  [403, 'text/html', '', 'Save the page from your browser'],
])('explains the answer %i %s', async (status, type, body, message) => {
  const { origin } = await serveImages(response => response.writeHead(status, { 'content-type': type }).end(body))

  await expect(importWebPage(origin)).rejects.toThrow(message)
})

it('refuses a private host', async () => {
  const { origin, requests } = await serveImages()
  vi.stubEnv('PODIUM_ALLOW_PRIVATE_HOSTS', '')

  await expect(importWebPage(origin)).rejects.toThrow('private address')
  expect(requests).toHaveLength(0)
})

import { createServer } from 'node:http'
import { expect, onTestFinished } from 'vitest'
import { proxyPageRequests } from '../../packages/cli/src/browser/survive-network-change.ts'
import { startLocalServer } from '../../packages/cli/src/server/local-server.ts'
import { test } from './fixtures.ts'

test.for([
  { resets: 1, result: 'ok' },
  { resets: Infinity, result: 'Failed to fetch' },
])('ends a request with "$result" after $resets connection resets', async ({ resets, result }, { chromium }) => {
  let attempts = 0
  const server = await startLocalServer(
    createServer((request, response) => {
      if (request.url === '/image' && attempts++ < resets) request.socket.resetAndDestroy()
      else response.writeHead(200, { 'content-type': 'text/html' }).end('ok')
    }),
    {},
  )
  onTestFinished(server.close)

  const page = await chromium.newPage()
  await proxyPageRequests(page)
  await page.goto(server.url)

  const fetchImage = () =>
    fetch('/image').then(
      response => response.text(),
      error => error.message,
    )
  expect(await page.evaluate(fetchImage)).toBe(result)
})

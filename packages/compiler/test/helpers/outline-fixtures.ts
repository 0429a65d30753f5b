import type { CompileOptions } from '../../src/model/compile-options.ts'
import { compileOutline, readCitedArticle, readOutline } from '../../outline.ts'

export const ARTICLE = `---
title: Faster builds
description: How a shared cache helped
author: Jo Pond
date: 2026-03-04
---

Our builds were slow, and Maria Lopez wanted to know why.

## Measurements

A clean build took 18 minutes on 1,000 runners with BuildKit v1.20. Each lookup needs 50ms and 1.2M keys cost $40.

![Build times by week](times.png)

After the change, the same build took six minutes. "It finally feels instant to me," said one of twenty-five developers.

## Lessons

We learned three things:

- Key the cache on the [lockfile](https://example.org/lock)
- Set \`max_age\` to 7 days
- Never cache secrets

The server needs little configuration.

\`\`\`yaml
port: 8080
storage: /var/cache
evict: lru
\`\`\`

### Eviction

The server evicts old entries. See [the intro](/intro/).

## Salaries

<!-- slide: skip -->

The cache team gets a large bonus this winter.

## Outlook

Next we will cache the tests.

The tests take 40 minutes.

Next we will cache the linter.
`

export const findImage: CompileOptions['findImage'] = url => ({
  url: `./images/${url}`,
  width: 800,
  height: 500,
  isDownloaded: url.startsWith('https://downloaded.example/'),
})

export function readCited(article = ARTICLE) {
  return readCitedArticle(article, { file: 'builds.md', findImage })
}

/** Compiles a whole outline file. */
export function compileFile(text: string, article = ARTICLE) {
  const outline = readOutline(text, 'builds.outline.md')
  if (!outline) throw new Error('not an outline')
  return compileOutline(outline, readCited(article), { file: 'builds.outline.md', findImage })
}

/** Compiles slides, which start on line 5. */
export function compileSlides(slides: string, article = ARTICLE) {
  return compileFile(`---\nsource: builds.md\n---\n\n${slides}\n`, article)
}

export function checkSlide(body: string, from = '"Measurements", "Lessons"', article = ARTICLE) {
  return compileSlides(`## A title\n<!-- from: ${from} -->\n\n${body}`, article)
}

export function listCodes(...args: Parameters<typeof checkSlide>) {
  return checkSlide(...args).warnings.map(({ code }) => code)
}

export function findLine(text: string) {
  return ARTICLE.split('\n').findIndex(line => line.includes(text)) + 1
}

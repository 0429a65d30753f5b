import { expect, it } from 'vitest'
import { createProject, readProject, runPodium } from './run-podium.ts'

const ARTICLE = `---
lang: en
title: Pond
---

## Frogs {#amphibians}

### Tadpoles

<!-- slide: minutes 2.5 -->

They lose their tails.

<!-- slide: end -->

## Newts

<!-- slide: minutes 3 -->

They keep theirs.
`

const FILES = { 'pond.md': ARTICLE, 'ours.md': '---\nextends: kubernetes\nlang: fr\nhide: [cncf]\n---\n' }

it('lists an article’s slides with a total that leaves out the appendix, and writes nothing', () => {
  const folder = createProject(FILES)
  const { status, stdout, stderr } = runPodium('slides pond.md', folder)

  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  expect(stdout).toMatch(/^No\. +ID +Chapter +Time +Title\n +1 +cover +\d:\d\d +Pond\n/)
  expect(stdout).toMatch(/^ +\d +tadpoles +amphibians +2:30 +Tadpoles$/m)
  expect(stdout).toMatch(/\nTotal: \d slides, [34] min.*\n\n.* Newts\n\nAppendix, not in the total: 1 slide, 3 min\n$/)
  expect(readProject(folder)).toEqual(FILES)
})

it('lists the short version of a file that extends the talk', () => {
  const { stdout } = runPodium('slides ours.md --short', createProject(FILES))

  expect(stdout).toMatch(/^ +2 +who-gets-up +why-and-what +\d:\d\d +3.h.07/m)
  expect(stdout).not.toContain('four-words')
}, 120_000)

it('prints only the section on stdout, in the file’s language', () => {
  const folder = createProject(FILES)
  const { status, stdout } = runPodium('slides ours.md --copy map-etcd', folder)

  expect(status).toBe(0)
  expect(stdout).toMatch(
    /^\n## etcd.: .+ \{#map-etcd\}\n\n<!-- script: [^>]+-->\n\n<!-- slide: captions.+\n(?:\d\. .+\n)+$/,
  )
  expect(readProject(folder)).toEqual(FILES)
}, 120_000)

it.each([
  ['slides pond.md --copy tadpoles', "which this file doesn't extend"],
  ['slides pond.md --short', '--short needs a deck config'],
  ['slides gone.md', 'gone.md'],
])('rejects "%s" in one line', (command, message) => {
  const { status, stdout, stderr } = runPodium(command, createProject(FILES))

  expect({ status, stdout }).toEqual({ status: 1, stdout: '' })
  expect(stderr.trimEnd().split('\n')).toEqual([expect.stringContaining(message)])
})

/** A talk of five slides in two languages, for tests of the commands around the talk. The real one takes seconds to parse. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createClone } from './create-clone.ts'

export const getArticlePath = (language: string) => `talk/article/introducing-kubernetes-architecture.${language}.md`

const ARTICLE = `+++
title = "A small talk"
draft = false
script = true
+++

## Four words you’ll need {#four-words}

<!-- script for FourWords: Start with a container.
[click] Wrap it in a pod.
[click] Run that on a node.
[click] Join the nodes. -->

**Containers, pods, nodes and clusters nest inside each other.**

<!-- slide: captions -->

1. A container runs an application.
2. A pod holds containers.
3. A node runs pods.
4. Nodes form a cluster.

## The hub {#hub}

**Every component talks to the API server.**

## Exams {#exams}

**Three exams are hands-on.**
`

const SLIDES = {
  'four-words': { component: 'FourWords', steps: [[], [], []], wide: true, lead: false, short: true },
  'hub': { short: true },
}

const DECKS = [
  { article: getArticlePath('en'), language: 'en', output: 'slides.md', slides: SLIDES },
  { article: getArticlePath('fr'), language: 'fr', output: 'slides.fr.md', slides: SLIDES },
]

/** By path, which is the same as in the real talk. */
export const SMALL_TALK_FILES: Record<string, string> = {
  'deck.config.ts': `export default ${JSON.stringify({ decks: DECKS })}\n`,
  ...Object.fromEntries(DECKS.map(({ article }) => [article, ARTICLE])),
}

/** Creates a clone that has the small talk instead of the real one, and no compiled deck. */
export function createSmallClone(): string {
  const clone = createClone()
  for (const { output } of DECKS) rmSync(join(clone, output))
  for (const [path, text] of Object.entries(SMALL_TALK_FILES)) writeFileSync(join(clone, path), text)
  return clone
}

import type { SlideConfig } from '#compiler/config'
import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'

export interface FormerPicture {
  /** Its caption ID. */
  id: string
  /** A diagram has its clicks in its source. */
  clicks?: number
  /** The picture, and the options that depend on its steps. */
  options: SlideConfig
  /** Of a diagram's released sources. */
  checksums?: string[]
}

interface FormerSlide {
  /** The caption ID of today's picture. */
  currentId: string
  /** Oldest first. A scene block isn't listed, because the article has it. */
  pictures: FormerPicture[]
}

function readTable<T>(file: string): ReadonlyMap<string, T> {
  const path = resolveProjectPath(`packages/kubernetes/src/compat/talk/${file}`)
  return new Map(Object.entries<T>(JSON.parse(readFileSync(path, 'utf8'))))
}

/** The slides whose steps had other topics in an earlier release, by section ID. */
export const FORMER_SLIDES = readTable<FormerSlide>('former-slides.json')

/** By today's section ID, the `hashHiddenWords` of each paragraph in the articles of 0.13.0. */
export const MOVED_PARAGRAPHS = readTable<string>('moved-paragraphs.json')

/** A slide whose text was part of another's section in 0.13.0, with its options for a config that lacks it. */
export const SPLIT_SLIDE = {
  id: 'ovh-and-french-market',
  parentId: 'then-and-now',
  /** Of both sections, in English and French. A stale checksum only costs time. */
  uneditedChecksums: ['QHOnBd', 'uA4u31'],
  options: { component: 'MarketCases', steps: [[]], wide: true, lead: false } satisfies SlideConfig,
}

/** The sections that have moved since 0.13.0, each with one that it passed. */
export const PASSED_SECTIONS = {
  'the-service': 'worker-node',
  'who-runs-what': 'who-got-up',
  'then-and-now': 'who-got-up',
}

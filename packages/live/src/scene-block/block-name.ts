import type { PublishedBlock } from './published-block.ts'
import { hashContent } from '#base/cache'

/** The scene name of a block. It identifies its module and its live clusters, so it depends on the whole block. */
export const getBlockName = (block: PublishedBlock): string => `block-${hashContent(JSON.stringify(block))}`

export const isBlockName = (name: string): boolean => /^block-[\da-f]{16}$/.test(name)

import type { SceneScript } from '#compiler'
import { hashContent } from '#base/cache'

/** The scene name of a block. It identifies its module and its live clusters, so it depends on the whole script. */
export const getBlockName = (script: SceneScript): string => `block-${hashContent(JSON.stringify(script))}`

export const isBlockName = (name: string): boolean => /^block-[\da-f]{16}$/.test(name)

import type { MarkdownTransformContext } from '@slidev/types'

/**
 * Lines of script by which a slide brings along what it shows, so that its own chunk holds that and no other slide
 * loads it.
 */
export type Brought = (context: Pick<MarkdownTransformContext, 's' | 'slide' | 'options'>) => string[]

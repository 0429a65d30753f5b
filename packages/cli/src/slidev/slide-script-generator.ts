import type { MarkdownTransformContext } from '@slidev/types'

/** Generates script lines that import what a slide shows, so that it is bundled in that slide's chunk only. */
export type SlideScriptGenerator = (context: Pick<MarkdownTransformContext, 's' | 'slide' | 'options'>) => string[]

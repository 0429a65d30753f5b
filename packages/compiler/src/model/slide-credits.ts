import type { Article } from './article.ts'
import type { SlideConfig } from './deck-config.ts'
import type { PositionedDirective } from './directive.ts'

/** A `slide: credit` directive. */
export interface SlideCredit extends Pick<PositionedDirective, 'line' | 'offset' | 'nthSlide'> {
  text: string
}

const SEPARATOR = ' · '

export function listCredits(source: Pick<Article, 'directives' | 'slideDirectives'>): SlideCredit[] {
  return [...source.directives, ...source.slideDirectives].flatMap(({ config, line, offset, nthSlide }) =>
    config.credit ? [{ text: config.credit, line, offset, nthSlide }] : [],
  )
}

/** Unlike other options, a credit doesn't replace an earlier one. */
export function mergeCredits(configs: SlideConfig[]): Pick<SlideConfig, 'credit'> {
  const credits = new Set(configs.flatMap(({ credit }) => credit ?? []))
  return credits.size > 0 ? { credit: [...credits].join(SEPARATOR) } : {}
}

export function removeCredit(directive: PositionedDirective): PositionedDirective {
  const { credit, ...config } = directive.config
  return credit === undefined ? directive : { ...directive, config }
}

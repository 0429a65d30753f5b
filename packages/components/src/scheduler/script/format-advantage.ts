import type { Advantage } from './scheduler-plugins.ts'
import { getMessages } from '#client/messages'

/** Says why a node beat its rival, in the words of the scheduler's captions. */
export function formatAdvantage({ plugin, rival }: Advantage, language: string): string {
  const t = getMessages('scene.chart', language)
  return t('advantage', { plugin, rival: rival.label })
}

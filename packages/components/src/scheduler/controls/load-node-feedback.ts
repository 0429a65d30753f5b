import type { FeedbackByChoice } from '#client/pictures'
import type { NodeQuestion } from '../script/explain-node-choices.ts'

/** Loads the simulator, which a slide needs only once someone chooses a node. */
export async function loadNodeFeedback(language: string, question?: NodeQuestion): Promise<FeedbackByChoice> {
  const { explainNodeChoices } = await import('../script/explain-node-choices.ts')
  return explainNodeChoices(language, {}, question)
}

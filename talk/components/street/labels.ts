import type { Language } from '#kubernetes/drawing'
import { getMessages, measureText } from '#kubernetes/drawing'

interface StreetLabels {
  you: string
  /** The label of a closed window. */
  program: string
  /** The components behind the seven windows, and what each did that night. */
  names: string[]
  actions: string[]
}

const ACTORS = ['node-controller', 'endpointslice', 'kube-proxy', 'eviction', 'replicaset', 'scheduler', 'kubelet']

/** The space beside the closing caption, in px. */
const MAX_LINK_WIDTH = 340

/**
 * The closing slide's pointer to the exercises, and in print to the handout. It spells out the URL if it fits. Without
 * a URL there may be no site, so it suggests a cluster of your own.
 */
export function getExercisesLabel(language: Language, url?: string, isPrint = false): string {
  const t = getMessages('illustrations.street', language)
  const scope = isPrint ? 'handout' : 'exercises'
  if (!url) return t(`${scope}.without-link`)
  const label = t(`${scope}.link`, { url })
  return measureText(label, 20) <= MAX_LINK_WIDTH ? label : t(`${scope}.short-link`)
}

export function getStreetLabels(language: Language): StreetLabels {
  const t = getMessages('illustrations.street', language)
  return {
    you: t('you'),
    program: t('program'),
    names: ACTORS.map(actor => t(`actors.${actor}.name`)),
    actions: ACTORS.map(actor => t(`actors.${actor}.action`)),
  }
}

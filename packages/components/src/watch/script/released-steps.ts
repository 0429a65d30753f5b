/** Up to 0.12.0, the talk's watch opened with a write and the watch cache. A user's captions for those keep their steps. */
import type { Translate } from '#client/translate'
import type { Phrase, SceneFrame } from '#scenes/frames'

/** Podium's own wordings. */
const DEFAULT_CAPTIONS: Record<string, string[] | undefined> = {
  'scenes.etcd-watch.captions.created': [
    'Every write becomes a revision in etcd. Creating {pod} is number {revision}.',
    'Chaque écriture devient une révision dans etcd. Pour {pod}, c’est la {revision}.',
  ],
  'scenes.etcd-watch.captions.cached': [
    'A single watch on etcd feeds the API server’s watch cache.',
    'Un seul watch sur etcd alimente le cache du serveur d’API.',
  ],
}

const findReleasedStep = ({ chart }: SceneFrame) => (chart?.type === 'watch' ? chart.released : undefined)

function isReworded(caption: Phrase, translate: Translate): boolean {
  const defaults = DEFAULT_CAPTIONS[caption.key]?.map(en => translate({ ...caption, messages: { en } }))
  return defaults !== undefined && !defaults.includes(translate(caption))
}

/** Returns the steps of 0.12.0 if a locale file rewords or translates a caption that only they have. */
export function restoreRewordedSteps(frames: readonly SceneFrame[], translate: Translate): readonly SceneFrame[] {
  const hasOwnWording = frames.some(frame => {
    const caption = findReleasedStep(frame)?.caption
    return caption && isReworded(caption, translate)
  })

  return hasOwnWording ? frames.map(frame => ({ ...frame, ...findReleasedStep(frame) })) : frames
}

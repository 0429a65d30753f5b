import type { ActorName, Language } from '#kubernetes/drawing'
import type { CommandEffects } from './sessions.ts'
import { getMessages } from '#kubernetes/drawing'

/** What each component does for a command, in the order in which they are triggered. */
export type ActorLabels = Partial<Record<ActorName, string>>

/** Describes in a few words what each component does for a command. */
export function describeEffects(
  { kubectl, created = {}, deleted = 0, placed = 0, kubelets = {} }: CommandEffects,
  language: Language,
): ActorLabels {
  const t = getMessages('illustrations.lab', language)
  const formatPods = (count: number) => t('pods', { count })
  const createdByKubectl = kubectl.does === 'creates' ? kubectl.count : 0
  const createdEntries = Object.entries(created)
  const total = createdEntries.reduce((sum, [, count]) => sum + count, 0)
  const isPodsOnly = createdEntries.every(([kind]) => kind === 'pod')
  const gone = deleted + (kubectl.does === 'deletes' ? kubectl.count : kubelets.stop && !deleted ? kubelets.stop : 0)
  function describeApiServer(): string {
    if (kubectl.does === 'asks') return t('api-server.answers')
    if (gone)
      return t(created.pod ? 'api-server.replaced' : 'api-server.deleted', { deleted: gone, created: created.pod ?? 0 })
    const objects = createdEntries
      .map(([kind, count]) => (kind === 'pod' ? formatPods(count) : `${count} ${kind}`))
      .join(', ')
    return total ? t('api-server.created', { count: total, objects }) : t('api-server.stores')
  }
  const said: ActorLabels = {
    'kubectl': t(`kubectl.${kubectl.does}`, kubectl),
    'kube-apiserver': describeApiServer(),
  }
  if (total > createdByKubectl) {
    const objects = isPodsOnly ? formatPods(total) : t('objects', { count: total - createdByKubectl })
    said['kube-controller-manager'] = t('controllers.create', { objects })
  } else if (deleted) {
    said['kube-controller-manager'] = t('controllers.delete', { pods: formatPods(deleted) })
  }
  if (placed) said['kube-scheduler'] = t('scheduler', { pods: formatPods(placed) })
  const work = (['stop', 'start', 'fail'] as const).filter(verb => kubelets[verb])
  if (work.length) {
    said.kubelet = work
      .map(verb => t(`kubelets.${verb}`, { pods: work.length === 1 ? formatPods(kubelets[verb]!) : kubelets[verb]! }))
      .join(', ')
  }
  return said
}

import type { ActorName } from '../symbols/symbols.ts'
import type { Acts } from './sessions.ts'

/** Who acts for a command, with what it does, in the order in which they wake. */
export type Said = Partial<Record<ActorName, string>>

interface Words {
  kubectl: Record<Acts['kubectl']['does'], string>
  /** What the API server does when kubectl only asks, and when it stores what nobody else acts on. */
  answers: string
  stores: string
  pods: (count: number) => string
  create: (what: string) => string
  objects: (count: number) => string
  delete: (what: string) => string
  place: (what: string) => string
  kubelets: Record<'start' | 'stop' | 'fail', string>
  gone: (gone: number, come: number) => string
  /** After the number of new objects. */
  more: string
}

const words: Record<'en' | 'fr', Words> = {
  en: {
    kubectl: { asks: 'asks', creates: 'writes', changes: 'changes', deletes: 'deletes', evicts: 'evicts' },
    answers: 'answers; nobody else acts',
    stores: 'stores the change',
    pods: count => `${count} pod${count === 1 ? '' : 's'}`,
    objects: count => `${count} objects`,
    create: what => `write ${what}`,
    delete: what => `delete ${what}`,
    place: what => `places ${what}`,
    kubelets: { start: 'start', stop: 'stop', fail: 'can’t start' },
    gone: (gone, come) =>
      come
        ? `${gone} pod${gone === 1 ? ' goes' : 's go'}, ${come} ${come === 1 ? 'comes' : 'come'}`
        : `${gone} pod${gone === 1 ? ' goes' : 's go'}`,
    more: 'new:',
  },
  fr: {
    kubectl: { asks: 'demande', creates: 'écrit', changes: 'modifie', deletes: 'supprime', evicts: 'évince' },
    answers: 'répond ; personne d’autre n’agit',
    stores: 'enregistre la modification',
    pods: count => `${count} pod${count === 1 ? '' : 's'}`,
    objects: count => `${count} objets`,
    create: what => `écrivent ${what}`,
    delete: what => `suppriment ${what}`,
    place: what => `place ${what}`,
    kubelets: { start: 'lancent', stop: 'arrêtent', fail: 'échouent pour' },
    gone: (gone, come) =>
      come
        ? `${gone} pod${gone === 1 ? ' part' : 's partent'}, ${come} ${come === 1 ? 'arrive' : 'arrivent'}`
        : `${gone} pod${gone === 1 ? ' part' : 's partent'}`,
    more: 'de plus\u202F:',
  },
}

/** Says what each of them does for a command, in a few words. */
export function saidOf(
  { kubectl, created = {}, deleted = 0, placed = 0, kubelets = {} }: Acts,
  language: 'en' | 'fr',
): Said {
  const say = words[language]
  const own = kubectl.does === 'creates' ? kubectl.count : 0
  const news = Object.entries(created)
  const total = news.reduce((sum, [, count]) => sum + count, 0)
  const isPodsOnly = news.every(([kind]) => kind === 'pod')
  const gone = deleted + (kubectl.does === 'deletes' ? kubectl.count : kubelets.stop && !deleted ? kubelets.stop : 0)
  const said: Said = {
    'kubectl': kubectl.does === 'asks' ? say.kubectl.asks : `${say.kubectl[kubectl.does]} ${kubectl.count}`,
    'kube-apiserver': kubectl.does === 'asks'
      ? say.answers
      : gone
        ? say.gone(gone, created.pod ?? 0)
        : total
          ? `${total} ${say.more} `
          + `${news.map(([kind, count]) => (kind === 'pod' ? say.pods(count) : `${count} ${kind}`)).join(', ')}`
          : say.stores,
  }
  if (total > own)
    said['kube-controller-manager'] = say.create(isPodsOnly ? say.pods(total) : say.objects(total - own))
  else if (deleted)
    said['kube-controller-manager'] = say.delete(say.pods(deleted))
  if (placed)
    said['kube-scheduler'] = say.place(say.pods(placed))
  const work = (['stop', 'start', 'fail'] as const).filter(verb => kubelets[verb])
  if (work.length) {
    said.kubelet = work
      .map(
        (verb, at) =>
          `${say.kubelets[verb]} ${at === 0 && work.length === 1 ? say.pods(kubelets[verb]!) : kubelets[verb]}`,
      )
      .join(', ')
  }
  return said
}

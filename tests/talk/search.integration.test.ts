// @module-tag full
import type { View } from '../../packages/client/src/site/page-state.ts'
import { beforeAll, describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import config from '../../deck.config.ts'
import { createLessonContents } from '../../packages/cli/src/reading-view/lesson-contents.ts'
import { prepareDeckReading } from '../../packages/cli/src/reading-view/prepare-from-deck.ts'
import { createSearch } from '../../packages/client/src/site/search.ts'

/** What a student types, and a slide that must be among the first three results. */
const QUESTIONS: Record<string, Record<string, string>> = {
  en: {
    'Why is my pod pending?': 'scheduler-unschedulable',
    'how do I back up etcd': 'map-etcd',
    'what happens when a node dies': 'node-lost',
    'how does the scheduler choose a node': 'scheduler-decision',
    'what happens when the scheduler is down': 'cheat-sheet',
    'what if the scheduler crashes': 'map-solutions',
    'what happens if I remove a pod': 'lab-delete',
    '5 members how many can fail': 'etcd-raft',
    'etcd port': 'who-listens-where',
    'who creates pods': 'map-controllers',
    'version skew': 'version-skew',
    'memory limit': 'limits',
    'liveness probe': 'probes',
  },
  fr: {
    'Pourquoi mon pod est Pending ?': 'scheduler-unschedulable',
    'pourquoi mon pod reste-t-il en attente': 'scheduler-unschedulable',
    'que se passe-t-il quand le scheduler est en panne': 'cheat-sheet',
    'que signifie l’erreur 409': 'api-conflict',
    'port etcd': 'who-listens-where',
    'comment sauvegarder etcd': 'map-etcd',
    'qu’est-ce que la preemption': 'preemption',
    'que se passe-t-il quand un noeud tombe': 'who-gets-up',
  },
}

describe.each(config.decks)('searching the talk in $language', deck => {
  const { language, article, output } = deck
  let search: (query: string, view?: View) => ReturnType<ReturnType<typeof createSearch>>

  beforeAll(async () => {
    const source = { article, path: resolveProjectPath(article), config: deck }
    const reading = await prepareDeckReading({ ...source, entry: resolveProjectPath(output), language }, { links: {} })
    const { chapters, passages } = createLessonContents(reading, { lesson: '', folder: '' })
    const units = chapters.map(chapter => ({ ...chapter, lesson: '', folder: '' }))
    const find = createSearch({ '': passages }, { language, title: '', isCourse: false, hasProgress: false, units })
    search = (query, view) => find(query, { view })
  })

  it.each(Object.entries(QUESTIONS[language] ?? {}))('answers %j', (query, id) => {
    const ids = search(query).map(({ link }) => /#([\w-]+)/.exec(link)![1])
    expect(ids.slice(0, 3)).toContain(id)
  })

  it.each([
    ['schedular', /^(?:kube-)?scheduler$/i],
    ['planificateur', /^(?:kube-)?scheduler$/i],
    ['ordonanceur', /^(?:kube-)?scheduler$/i],
    ['k8s', /^Kubernetes$/],
    ['espace de noms', /^(?:namespaces?|noms)$/i],
    ['équilibreurs de charge', /^LoadBalancer$/],
  ])('marks what %j stands for', (query, expected) => {
    const marks = search(query)
      .slice(0, 3)
      .map(({ heading, headingMatch: match, excerpt }) => (match ? heading.slice(match.start, match.end) : excerpt[1]))
    expect(marks).toEqual(Array.from({ length: 3 }, () => expect.stringMatching(expected)))
  })

  it('opens the step that has a label', () => {
    const listLinks = (view: View) => search('etcdctl', view).map(({ link }) => link)
    expect(listLinks('slides')).toContain('./#/map-etcd?clicks=2')
    expect(listLinks('read')).toContain('read/#map-etcd~step-3')
  })

  it('finds a question by its answer, without quoting it', () => {
    const result = search('kubeadm kubelet').find(({ link }) => link.includes('#static-pods'))!
    expect(result.excerpt.join('')).toContain('kubeadm')
    expect(result.excerpt.join('')).not.toMatch(/kubelet|stati/i)
  })
})

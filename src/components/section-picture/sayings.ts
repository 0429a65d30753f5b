/** What stands on the strand's picture. */
export interface StrandWords {
  api: [string, string]
  controllers: string
  scheduler: string
  wants: string
  noNode: string
  remembers: string
  rule: string
  visitor: string
}

export const strandWords: Record<'en' | 'fr', StrandWords> = {
  en: {
    api: ['API', 'server'],
    controllers: 'controllers',
    scheduler: 'scheduler',
    wants: 'wants 3',
    noNode: 'no node',
    remembers: 'etcd remembers every card',
    rule: 'kernel rule',
    visitor: 'visitor',
  },
  fr: {
    api: ['serveur', 'd’API'],
    controllers: 'contrôleurs',
    scheduler: 'scheduler',
    wants: 'en veut 3',
    noNode: 'sans nœud',
    remembers: 'etcd se souvient de chaque carte',
    rule: 'règle du noyau',
    visitor: 'visiteur',
  },
}

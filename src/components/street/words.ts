import type { StreetView } from './moments.ts'

interface StreetWords {
  you: string
  /** Who lives behind each of the other windows. */
  program: string
  /** What the pods are: copies of one thing. */
  copies: string
  /** Who lives behind the seven windows, and what each did that night. */
  names: string[]
  says: string[]
  /** A sentence a step. */
  captions: Record<StreetView, string[]>
  breakOne: string
}

export const streetWords: Record<'en' | 'fr', StreetWords> = {
  en: {
    you: 'you',
    program: 'program',
    copies: 'copies of your website',
    names: ['node controller', 'endpointslice', 'kube-proxy', 'eviction', 'replicaset', 'scheduler', 'kubelet'],
    says: [
      '“node-2 is silent”',
      '“I cross B out”',
      '“No way to B now”',
      '“I give B up”',
      '“3 − 2 = 1: pod N”',
      '“N? To node-5”',
      '“Mine! I start N”',
    ],
    captions: {
      question: [
        'Three copies of your website run. Everybody sleeps.',
        'One machine loses its power.',
        'Three again, and your phone never rang. Who was it?',
      ],
      answer: [
        ...Array.from<string>({ length: 7 }).fill('Who did what, in order?'),
        'Seven loops mended it. Nobody called them, or you.',
        'Morning: three run, and nothing is left of B.',
      ],
      morning: ['You notice at breakfast: one pod is only 4h47m old.', 'Pod B, 18:00 – 3:07. No flowers, please.'],
    },
    breakOne: 'Break a pod:',
  },
  fr: {
    you: 'vous',
    program: 'programme',
    copies: 'copies de votre site',
    names: ['node controller', 'endpointslice', 'kube-proxy', 'éviction', 'replicaset', 'scheduler', 'kubelet'],
    says: [
      '« node-2 se tait »',
      '« Je raye B »',
      '« On évite B »',
      '« Adieu, B »',
      '« 3 − 2 = 1 : pod N »',
      '« N sur node-5 »',
      '« N ? À moi ! »',
    ],
    captions: {
      question: [
        'Trois copies de votre site tournent. Tout le monde dort.',
        'Une machine n’a plus de courant.',
        'Trois à nouveau, et votre téléphone n’a pas sonné. Qui était-ce ?',
      ],
      answer: [
        ...Array.from<string>({ length: 7 }).fill('Qui a fait quoi, dans l’ordre ?'),
        'Sept boucles ont tout réparé. Vous, vous dormiez.',
        'Au matin, trois tournent, et il ne reste rien de B.',
      ],
      morning: [
        'Vous le voyez au petit-déjeuner : un pod n’a que 4h47m.',
        'Pod B, 18 h – 3 h 07. Ni fleurs ni couronnes.',
      ],
    },
    breakOne: 'Cassez un pod :',
  },
}

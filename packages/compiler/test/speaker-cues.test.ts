import { expect, it } from 'vitest'
import { getCue } from '../src/output/slidev/speaker-cues.ts'

it.each([
  [
    'before what only explains it',
    'The answer is in the control plane: API server, etcd, scheduler, and the controllers.',
    'The answer is in the control plane',
  ],
  [
    'before what follows from it',
    'It doesn’t remember what it was doing, so it can be stopped at any moment and started again.',
    'It doesn’t remember what it was doing',
  ],
  [
    'with what it begins with',
    'If a machine dies at three in the morning, the sentence is still there, so a program starts a replacement.',
    'If a machine dies at three in the morning, the sentence is still there',
  ],
  [
    'with a list that belongs to it',
    'A backup of etcd holds every object of the cluster, every volume, every address of its nodes.',
    'A backup of etcd holds every object of the cluster, every volume, every address of its nodes.',
  ],
  [
    'not within brackets',
    'It has one watch for each kind (pods, nodes, and Services; others too), and it sorts what comes.',
    'It has one watch for each kind (pods, nodes, and Services; others too)',
  ],
  [
    'in French, with its spaces',
    'Il ne retient pas ce qu’il était en train de faire\u00A0: on peut donc l’arrêter à tout moment.',
    'Il ne retient pas ce qu’il était en train de faire',
  ],
])('ends a cue at a complete clause: %s', (_, sentence, cue) => {
  expect(getCue(`${sentence} And more.`)).toBe(cue)
})

it('does not cut a list before its last item', () => {
  const sentence = 'You can add a node to the cluster, free up a node, or request less CPU.'
  expect(getCue(sentence)).toBe(sentence)
})

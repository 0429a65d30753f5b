import { expect, it } from 'vitest'
import { explainNodeChoices } from '../../packages/components/src/scheduler/script/explain-node-choices.ts'

const createNode = (name: string, cpu: number) => ({ name, cpu, memory: '8Gi' })

it('gives the scheduler’s reason for each node of the talk', () => {
  expect(explainNodeChoices('en')).toEqual({
    'node-1': { isRight: false, text: 'It fits, but node-2 wins 638 to 602: a larger free share than node-1.' },
    'node-2': { isRight: true, text: 'Right: node-2 passes the filters and has the highest score, 638.' },
    'node-3': { isRight: false, text: 'node-3 is filtered out: Insufficient cpu.' },
    'node-4': { isRight: false, text: 'It fits, but node-2 wins 638 to 607: a larger free share than node-4.' },
    'gpu-1': { isRight: false, text: 'gpu-1 is filtered out: node(s) had untolerated taint(s).' },
  })
})

it.each([
  ['a tie', [4, 4], [true, true]],
  ['a single node that fits', [1, 4], [false, true]],
  ['no node that fits', [1, 1], [false, false]],
])('follows edited nodes: %s', (_, cpus, expected) => {
  const nodes = cpus.map((cpu, index) => createNode(`n${index}`, cpu))
  expect(Object.values(explainNodeChoices('fr', { nodes })).map(({ isRight }) => isRight)).toEqual(expected)
})

it('takes the filtered nodes as right when asked which have no chance', () => {
  const feedback = explainNodeChoices('en', {}, 'filter')

  expect(Object.keys(feedback).filter(node => feedback[node]!.isRight)).toEqual(['node-3', 'gpu-1'])
  expect(feedback['node-3']!.text).toBe('Right: node-3 is filtered out: Insufficient cpu.')
  expect(feedback['node-2']!.text).toBe('node-2 passes the filters, so it still has a chance.')
})

import { expect, it } from 'vitest'
import { list } from '#cluster/simulation'
import { running } from '#scenes/script'
import { completeShortName, expandShortNames } from '../src/short-names.ts'
import { createViewState, getAllShortNames } from '../src/view-state.ts'

const fullName = 'web-5cc9cc9585-fvqk5'
const names = new Map([
  ['fvqk5', fullName],
  ['A', fullName],
  ['5cc9cc9585', 'web-5cc9cc9585'],
])

it.each([
  ['kubectl delete pod fvqk5', `kubectl delete pod ${fullName}`],
  ['k delete pod A --now', `k delete pod ${fullName} --now`],
  ['kubectl logs pod/fvqk5 -f', `kubectl logs pod/${fullName} -f`],
  ['kubectl describe rs 5cc9cc9585', 'kubectl describe rs web-5cc9cc9585'],
  ['kubectl get rs/5cc9cc9585', 'kubectl get rs/web-5cc9cc9585'],
  ['kubectl get pods -A', 'kubectl get pods -A'],
  ['kubectl get pods -l app=fvqk5', 'kubectl get pods -l app=fvqk5'],
  [`kubectl delete pod ${fullName}`, `kubectl delete pod ${fullName}`],
  ['kubectl exec A -- echo A', `kubectl exec ${fullName} -- echo A`],
])('expands %j to %j', (typed, expected) => {
  expect(expandShortNames(typed.split(' '), names).join(' ')).toBe(expected)
})

it("completes a pod's name suffix", () => {
  expect(completeShortName('kubectl delete pod fv', names)).toEqual(['fvqk5'])
  expect(completeShortName('kubectl get deploy fv', names)).toEqual([])
})

it('expands the ReplicaSet name shown on its card', () => {
  const cluster = running()
  const [
    {
      metadata: { name = '' },
    },
  ] = list(cluster, 'replicasets') as [{ metadata: { name?: string } }]
  const short = name.replace('web-', '')
  const names = getAllShortNames(createViewState(cluster))
  expect(expandShortNames(['describe', 'rs', short], names)).toEqual(['describe', 'rs', name])
})

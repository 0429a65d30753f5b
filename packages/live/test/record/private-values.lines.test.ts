import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { filterCommand } from '#cluster/privacy'
import { scaleRuns } from '../../../compiler/test/sweep.ts'
import { splitCommand } from '../../src/record/private-values.ts'

const showLine = (text: string, showsData = false) => filterCommand(splitCommand({ text }).line, showsData)

const flag = fc.constantFrom('--env', '--from-literal', '--from_literal', '"--env"', '-e')
const separator = fc.constantFrom('=', ' ', '  ', ' \\\n  ', '=\\\n')
const argument = fc.constantFrom(
  'A=ZQ',
  'ZQ',
  'ZQ==',
  'A=1,B=ZQ',
  '"A=x ZQ"',
  "A='x ZQ'",
  'A=x\\ ZQ',
  'A="x \\" ZQ"',
  'A=x\\\n  ZQ',
)

it('masks a value in every spelling, and keeps the rest of the command', async () => {
  const property = fc.property(fc.tuple(flag, separator, argument), words => {
    const line = showLine(`kubectl run a \\\n  ${words.join('')} --image=nginx`)
    expect(line).toMatch(/^kubectl run a \S+[= ] *(?:A=)?\*\*\* --image=nginx$/)
  })

  await fc.assert(property, { numRuns: scaleRuns(200) })
})

it('keeps a container’s own -e, and a watch’s data', () => {
  const command = 'kubectl run a --image=busybox -- sh -ec date'

  expect(showLine(command)).toBe(command)
  expect(showLine('kubectl create cm a --from-literal=A=1', true)).toBe('kubectl create cm a --from-literal=A=1')
})

it.each([
  ['kubectl run a --image=redis -- redis-server --requirepass ZQ', '-- redis-server *** ***'],
  [`kubectl run a --image=busybox -- sh -c 'mysql -pZQZQ; sleep 3600'`, '***; sleep 3600'],
  [`kubectl run a --image=nginx --overrides='{"metadata":{"annotations":{"a":"ZQ"}}}'`, '--overrides=***'],
  [`kubectl run a --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'`, 'node-1'],
  ['kubectl run a --image=nginx --annotations owner=ZQ --token=ZQ', 'owner=*** --token=***'],
])('publishes only listed values of %s', (command, published) => {
  for (const line of [showLine(command, true), showLine(command)]) {
    expect(line).toContain(published)
    expect(line).not.toContain('ZQ')
  }
})

it('masks what a shell passes to a Secret, but not the arguments after an object named echo', () => {
  const create = 'kubectl create secret generic a --from-file=a=/dev/stdin'
  const run = 'kubectl run echo --image=nginx'

  expect(showLine(`echo -n ZQ | ${create}`, true)).toBe(`echo -n *** | ${create}`)
  expect(showLine(`${create} <<< ZQ`, true)).toBe(`${create} <<< ***`)
  expect(showLine(run)).toBe(run)
})

it.each([
  'kubectl get pods --no-headers | wc -l',
  'kubectl get --show-labels pods',
  'kubectl logs a --previous | tail -8',
  'kubectl logs a --previous > log.txt',
  'kubectl get pods | grep -c Running',
  "kubectl get pods | grep -v NAME | cut -d' ' -f1",
  'kubectl delete pod a --now; kubectl get pods',
  'kubectl run a --image=busybox -- sleep 99 && kubectl get pods',
])('masks no operator, filter or later command in %s', command => {
  expect(showLine(command)).toBe(command)
})

it.each([
  'kubectl create secret generic a --from-literal=a=$(echo -n ZQ | base64)',
  'TOKEN=`printf ZQ`',
  'for p in ZQ; do kubectl create secret generic a --from-literal=a=$p; done',
  'kubectl get secret a -o yaml | grep -v ZQ',
  'kubectl exec a -- true && kubectl run b --env A=ZQ',
  'kubectl exec a -- kubectl ZQ',
  "kubectl run a --env '>ZQ' --env A=x\\; --token ZQ",
])('masks the value in %s', command => {
  expect(showLine(command, true) + showLine(command)).not.toContain('ZQ')
})

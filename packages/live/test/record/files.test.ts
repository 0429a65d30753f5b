import { expect, it } from 'vitest'
import { recordLines } from './record-lines.ts'

const MANIFEST = '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }'

it.each(['../k8s/a.yaml', '../../a.yaml', './a.yaml', 'k8s/../a.yaml'])('reads a file at %s', async path => {
  const [shown] = await recordLines([`kubectl apply -f ${path}`], { files: { [path]: MANIFEST } })

  expect(shown!.outcome.request).toBe('create configmaps/a')
})

it('reads a Secret’s value from /dev/stdin, and keeps it private', async () => {
  const shown = await recordLines([
    'echo -n hunter2 | kubectl create secret generic a --from-file=a=/dev/stdin',
    'kubectl get secret a -o jsonpath={.data.a} | base64 -d',
  ])

  expect(shown[1]!.output!.text).toBe('***')
  expect(JSON.stringify(shown)).not.toContain('hunter2')
})

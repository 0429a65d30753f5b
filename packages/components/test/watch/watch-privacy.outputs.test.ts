// @module-tag slow
/** A watch shows what its commands print, so an `exec` could publish all that its pod has. */
import { expect, it } from 'vitest'
import { prepareAndPlay } from '#scenes/play'
import scene from '../../src/watch/etcd-watch.ts'
import { RE_MARKER } from './marked-manifests.ts'

const FILE = `
{ apiVersion: v1, kind: Secret, metadata: { name: db }, stringData: { PHRASE: quokka1 } }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { COLOR: blue, HOST: quokka2, PASSWORD: quokka3 } }
---
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers:
    - name: app
      image: nginx
      envFrom: [{ secretRef: { name: db } }, { configMapRef: { name: settings } }]
      volumeMounts: [{ name: db, mountPath: /etc/secret }]
  volumes: [{ name: db, secret: { secretName: db } }]
`

it.each([
  ['kubectl exec web -- printenv COLOR', '"blue"'],
  ['kubectl exec web -- printenv PASSWORD', '"***"'],
  ['kubectl exec web -- cat /etc/secret/PHRASE', '"***"'],
  ['kubectl exec web -- env | grep HOS', '"HOST=***"'],
  ['! kubectl exec web -- sh -c "printenv PHRASE; exit 1"', '"***"'],
  [`kubectl get configmap settings -o jsonpath='{.data}'`, 'COLOR'],
])('shows the output of %s without a private value', async (write, shown) => {
  const frames = await prepareAndPlay(scene, {
    watchers: [{ name: 'audit' }],
    files: { 'all.yaml': FILE },
    setup: ['kubectl apply -f all.yaml'],
    writes: ['kubectl label pod web tier=front', write],
  })

  expect(JSON.stringify(frames)).toContain(shown)
  expect(JSON.stringify(frames)).not.toMatch(RE_MARKER)
})

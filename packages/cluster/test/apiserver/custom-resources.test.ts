/** The lifecycle of a custom resource, including an API server restart. */
import { expect, it } from 'vitest'
import { startCluster } from '../../src/index.ts'

const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: trains.example.org }
spec:
  group: example.org
  scope: Namespaced
  names: { plural: trains, kind: Train, shortNames: [tr] }
  versions:
  - name: v1
    served: true
    storage: true
    schema: { openAPIV3Schema: { type: object, properties: { spec: { type: object, required: [cars], properties: { cars: { type: integer, minimum: 1 }, colour: { type: string, default: red } } } } } }
    additionalPrinterColumns: [{ name: Cars, type: integer, jsonPath: .spec.cars }]
`
function createTrainManifest(name: string, spec: string) {
  return `apiVersion: example.org/v1\nkind: Train\nmetadata: { name: ${name} }\nspec: ${spec}\n`
}

it('serves custom resources', async () => {
  const cluster = startCluster({ nodes: 1 })
  const runKubectl = async (line: string, manifest?: string) => {
    const { output, errors } = await cluster.kubectl(line, manifest)
    return output + errors
  }
  expect(await runKubectl('get trains')).toContain('the server doesn\'t have a resource type "trains"')
  expect(await runKubectl('apply -f -', definition)).toContain(
    'customresourcedefinition.apiextensions.k8s.io/trains.example.org created',
  )
  expect(await runKubectl('apply -f -', createTrainManifest('night', '{ cars: 3 }'))).toBe(
    'train.example.org/night created\n',
  )
  expect(await runKubectl('apply -f -', createTrainManifest('none', '{ cars: 0 }'))).toContain(
    'spec.cars in body should be greater than or equal to 1',
  )
  expect(await runKubectl('apply -f -', createTrainManifest('none', '{}'))).toContain('spec.cars: Required value')
  expect(await runKubectl('get tr night -o yaml')).toMatch(/^ {2}colour: red$/m)
  cluster.stop('kube-apiserver')
  cluster.start('kube-apiserver')
  cluster.pass(5_000)
  expect(await runKubectl('get trains')).toBe('NAME    CARS\nnight   3\n')
  expect(await runKubectl('delete crd trains.example.org')).toContain('deleted')
  expect(await runKubectl('get trains')).toContain('error')
})

it.each(['Train', 'Service'])('applies a changed custom resource of the kind %s as a merge patch', async kind => {
  const cluster = startCluster({ nodes: 1 })
  const apply = (manifest: string) => cluster.kubectl('apply -f -', manifest.replace('kind: Train', `kind: ${kind}`))
  await apply(definition)
  await apply(createTrainManifest('night', '{ cars: 3, colour: blue }'))

  const changed = createTrainManifest('night', '{ cars: 4 }')
  expect(await apply(changed)).toMatchObject({ output: expect.stringContaining('night configured'), errors: '' })
  expect((await apply(changed)).output).toContain('night unchanged')
  expect((await cluster.kubectl('get tr night -o yaml')).output).toContain('spec:\n  cars: 4\n  colour: red\n')
})

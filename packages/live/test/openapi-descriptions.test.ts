import type { Unstructured } from '#cluster/apiserver'
import { expect, it } from 'vitest'
import { getOpenApiResponse, resourceTypes } from '#cluster/apiserver'
import { loadDescriptions } from '#cluster/openapi'

const getDocument = (path: string) => getOpenApiResponse(path)!.body as Unstructured

it('each field of each kind that the cluster keeps says what it is for: node scripts/generate-descriptions.ts', async () => {
  const describe = await loadDescriptions()
  const paths = new Set(
    resourceTypes.map(({ group, version }) => `/openapi/v3/${group ? `apis/${group}` : 'api'}/${version}`),
  )
  const undescribed = [...paths].flatMap(path => {
    const {
      components: { schemas },
    } = describe(path, getDocument(path))
    return Object.entries<Unstructured>(schemas).flatMap(([name, { properties = {} }]) =>
      Object.entries<Unstructured>(properties)
        .filter(([, { description }]) => !description)
        .map(([field]) => `${name}.${field}`),
    )
  })
  // This field has no description upstream either.
  expect(undescribed).toEqual(['IngressRule.http'])
})

it('lists the allowed values of enum fields', async () => {
  const path = '/openapi/v3/api/v1'
  const { PodSpec, ServiceSpec } = (await loadDescriptions())(`${path}?hash=1`, getDocument(path)).components.schemas
  expect(PodSpec.properties.restartPolicy).toMatchObject({ type: 'string', enum: ['Always', 'Never', 'OnFailure'] })
  expect(ServiceSpec.properties.ports.enum).toBeUndefined()
})

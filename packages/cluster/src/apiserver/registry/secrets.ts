/** Models pkg/registry/core/secret/strategy.go and ValidateSecret in pkg/apis/core/validation/validation.go */
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { encodeBase64 } from '../schema/base64.ts'
import { dnsSubdomain } from '../validation/names.ts'
import { validateDataKeys, validateImmutableData } from './configmaps.ts'
import { setDefaults } from './defaults.ts'

export const secrets: ResourceType = {
  group: '',
  version: 'v1',
  resource: 'secrets',
  kind: 'Secret',
  namespaced: true,
  prefix: '/registry/secrets/',
  nameRule: dnsSubdomain,
  subresources: [],
  unconditionalUpdate: true,
  deleteCollection: true,
  fields: { type: ({ type }) => type },
  defaults(secret) {
    setDefaults(secret, { type: 'Opaque' })
    // stringData is write-only and is merged into data as base64.
    const { stringData } = secret
    if (stringData) {
      secret.data = {
        ...secret.data,
        ...Object.fromEntries(
          Object.entries(stringData as Record<string, string>).map(([key, text]) => [
            key,
            encodeBase64(new TextEncoder().encode(text)),
          ]),
        ),
      }
    }
    delete secret.stringData
  },
  validate: ({ data }: Unstructured) => validateDataKeys({ data }),
  validateUpdate: (secret, old) => validateImmutableData(secret, old, ['data']),
}

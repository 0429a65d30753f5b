/** `kubectl set selector`. Models staging/src/k8s.io/kubectl/pkg/cmd/set/set_selector.go */
import type { CommandContext } from './command-context.ts'
import { callApi } from './command-context.ts'
import { NotModelledError, UsageError } from './errors.ts'
import { buildApiPath, fetchTargetObjects, getQualifiedKind } from './resolve-resources.ts'

export const setSelectorFlags = 'all'

/** Parses `app=web,track=blue`. A Service's selector has only equalities. */
function parseSelector(text: string): Record<string, string> {
  return Object.fromEntries(
    text.split(',').map(requirement => {
      const [, key, value = ''] = /^([^\s=!]+)\s*==?\s*([^\s=]*)$/.exec(requirement.trim()) ?? []
      if (!key) throw new NotModelledError(`the selector ${text}. A Service takes only KEY=VALUE pairs`)
      return [key, value]
    }),
  )
}

export async function runSetSelector(context: CommandContext): Promise<void> {
  const text = context.args.at(-1)
  if (text === undefined) throw new UsageError('one selector is required')
  const selector = parseSelector(text)
  for (const { resource, object } of await fetchTargetObjects(context, context.args.slice(0, -1))) {
    if (resource.kind !== 'Service') throw new UsageError('setting a selector is only supported for Services')
    const { name, namespace } = object.metadata
    const removed = Object.fromEntries(Object.keys(object.spec.selector ?? {}).map(key => [key, null]))
    await callApi(context, 'PATCH', buildApiPath(resource, namespace, name), {
      type: 'application/strategic-merge-patch+json',
      body: { spec: { selector: { ...removed, ...selector } } },
    })
    context.print(`${getQualifiedKind(resource)}/${name} selector updated`)
  }
}

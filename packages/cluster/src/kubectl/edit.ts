/** `kubectl edit`. Models staging/src/k8s.io/kubectl/pkg/cmd/util/editor/editoptions.go */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CommandContext } from './command-context.ts'
import type { DiscoveredResource } from './resolve-resources.ts'
import { ManifestError, readManifests } from '../read-manifests.ts'
import { callApi } from './command-context.ts'
import { ApiStatusError, NotModelledError, UsageError } from './errors.ts'
import { formatYaml, omitManagedFields } from './printers.ts'
import { buildApiPath, fetchTargetObjects, getQualifiedKind, getQualifiedResource } from './resolve-resources.ts'
import { createThreeWayPatch, getPatchType } from './three-way-patch.ts'

const stripHeader = (text: string) => text.replace(/^(?:#.*\n)+/, '')

/** Sends the difference between an object and its edited text. Returns false if there is none. */
async function patchObject(
  context: CommandContext,
  resource: DiscoveredResource,
  original: Unstructured,
  text: string,
): Promise<boolean> {
  const [edited] = readManifests(text) as Unstructured[]
  const {
    apiVersion,
    kind,
    metadata: { name, namespace },
  } = original
  if (edited?.apiVersion !== apiVersion || edited?.kind !== kind || edited?.metadata?.name !== name)
    throw new UsageError('At least one of apiVersion, kind and name was changed')
  const body = createThreeWayPatch(original, edited!, original, resource)
  if (!Object.keys(body).length) return false
  await callApi(
    context,
    'PATCH',
    `${buildApiPath(resource, namespace, name)}?fieldManager=kubectl-edit&fieldValidation=Strict`,
    { type: getPatchType(resource), body },
  )
  return true
}

export async function runEdit(context: CommandContext): Promise<void> {
  const { workspace, print, warn } = context
  if (!workspace?.edit) throw new NotModelledError('an editor outside the page. Use kubectl patch, set or apply')
  if (!context.args.length) throw new UsageError('you must provide one or more resources by argument or filename.')
  const isNamed = context.args.length === 2 || (context.args.length === 1 && context.args[0]!.includes('/'))
  const [target, ...others] = isNamed ? await fetchTargetObjects(context) : []
  if (!target || others.length)
    throw new NotModelledError('editing several objects at once. Name one: kubectl edit TYPE NAME')
  const { resource } = target
  const original = omitManagedFields(target.object)
  const { name } = original.metadata
  const path = `/tmp/kubectl-edit-${name}.yaml`
  let text = `${formatYaml(original)}\n`
  let problem = ''
  // An invalid edit reopens the editor with the error on top, until it is fixed or left unchanged.
  for (;;) {
    const header = problem && `${problem.replaceAll(/^/gm, '# ')}\n#\n`
    const edited = stripHeader((await workspace.edit(`${resource.singular}/${name}`, header + text)) ?? text)
    if (edited === text && problem) {
      workspace.writeFile(path, text)
      warn(`A copy of your changes has been stored to ${JSON.stringify(path)}`)
      throw new UsageError('Edit cancelled, no valid changes were saved.')
    }
    if (!edited.trim()) return warn('Edit cancelled, saved file was empty.')
    text = edited
    try {
      const isChanged = await patchObject(context, resource, original, text)
      return isChanged
        ? print(`${getQualifiedKind(resource)}/${name} edited`)
        : warn('Edit cancelled, no changes made.')
    } catch (error) {
      const isRejected = error instanceof ApiStatusError && [400, 422].includes(error.status.code)
      if (!isRejected && !(error instanceof ManifestError)) {
        workspace.writeFile(path, text)
        warn(`A copy of your changes has been stored to ${JSON.stringify(path)}`)
        throw error
      }
      problem = (error as Error).message
      warn(`error: ${getQualifiedResource(resource)} ${JSON.stringify(name)} is invalid`)
    }
  }
}

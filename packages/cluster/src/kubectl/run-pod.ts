/** `kubectl run`. Models staging/src/k8s.io/kubectl/pkg/cmd/run/run.go */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CommandContext } from './command-context.ts'
import { applyMergePatch } from '../json.ts'
import { createObject, createObjectFlags } from './create/create-object.ts'
import { ArgumentError, UsageError } from './errors.ts'
import { getOutputFormat } from './output.ts'
import { parseLabels } from './parse-values.ts'

export const runFlags = `image= port= env= labels/l= annotations= restart= command privileged overrides= expose image-pull-policy= ${
  createObjectFlags
}`

/** `[HOST[:PORT]/]PATH[:TAG][@DIGEST]`. Only the path must be in lower case. */
const RE_IMAGE = /^(?:[a-zA-Z\d.-]+(?::\d+)?\/)?[a-z\d]+(?:(?:[./]|__?|-+)[a-z\d]+)*(?::\w[\w.-]*)?(?:@\w+:[\da-f]+)?$/

function parseOverrides(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw new UsageError(`Invalid JSON Patch: ${(error as Error).message}`, { cause: error })
  }
}

function parseVariable(text: string): Unstructured {
  const [, name, value] = /^([a-z_.-][\w.-]*)=(.*)$/is.exec(text) ?? []
  if (!name) throw new UsageError(`invalid env: ${text}`)
  return { name, ...(value && { value }) }
}

function parseAnnotation(text: string): [string, string] {
  const [, key, value = ''] = /^([^=]+)=(.*)$/s.exec(text) ?? []
  if (!key) throw new UsageError(`invalid annotation format: ${text}`)
  return [key, value]
}

function generateContainer({ flags, args: [name, ...args], trailingArgs }: CommandContext): Unstructured {
  const image = flags.getRequired('image')
  if (!image) throw new UsageError('--image is required')
  if (!RE_IMAGE.test(image)) throw new UsageError(`Invalid image name "${image}": invalid reference format`)
  const imagePullPolicy = flags.getString('image-pull-policy')
  if (imagePullPolicy && !['Always', 'IfNotPresent', 'Never'].includes(imagePullPolicy))
    throw new ArgumentError(`invalid image pull policy: ${imagePullPolicy}`)
  const port = flags.getNumber('port')
  const env = flags.getAll('env').map(parseVariable)
  const argv = [...args, ...trailingArgs]
  return {
    name,
    image,
    resources: {},
    ...(imagePullPolicy && { imagePullPolicy }),
    ...(port && { ports: [{ containerPort: port }] }),
    ...(env.length && { env }),
    ...(flags.getBoolean('privileged') && { securityContext: { privileged: true } }),
    ...(argv.length && { [flags.getBoolean('command') ? 'command' : 'args']: argv }),
  }
}

function generatePod(context: CommandContext, name: string): Unstructured {
  const { flags } = context
  const containers = [generateContainer(context)]
  const restartPolicy = flags.getString('restart') || 'Always'
  if (!['Always', 'OnFailure', 'Never'].includes(restartPolicy))
    throw new ArgumentError(`invalid restart policy: ${restartPolicy}`)
  const labels = flags.getString('labels')
  const annotations = flags.getAll('annotations').map(parseAnnotation)
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      labels: labels ? parseLabels(labels) : { run: name },
      ...(annotations.length && { annotations: Object.fromEntries(annotations) }),
    },
    spec: { containers, dnsPolicy: 'ClusterFirst', restartPolicy },
    status: {},
  }
}

async function exposePod(context: CommandContext, { metadata: { name, labels } }: Unstructured): Promise<void> {
  const port = context.flags.getNumber('port')
  if (!port) throw new ArgumentError('--port must be set when exposing a service')
  await createObject(context, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, ...(context.flags.getString('labels') && { labels }) },
    spec: { ports: [{ port, protocol: 'TCP', targetPort: port }], selector: labels },
    status: { loadBalancer: {} },
  })
  // The real command and its printer each write a separator.
  if (getOutputFormat(context).format === 'yaml') context.print('---\n---')
}

export async function runPod(context: CommandContext): Promise<void> {
  const [name] = context.args
  if (!name) throw new ArgumentError('NAME is required for run')
  const pod = generatePod(context, name)
  const overridden = applyMergePatch(pod, parseOverrides(context.flags.getString('overrides') || '{}'))
  if (context.flags.getBoolean('expose')) await exposePod(context, pod)
  await createObject(context, overridden as Unstructured)
}

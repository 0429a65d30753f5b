/** Help text for `kubectl` and its commands. */
import { getFlagNames } from './flags.ts'
import { indentText, wrapText } from './wrap-text.ts'

/** Ordered by when a beginner needs them. */
export const commandGroups: Readonly<Record<string, string>> = {
  Look: 'get, describe, logs, events, top, explain, api-resources, cluster-info, version',
  Change: 'apply, create, edit, replace, run, expose, set, rollout, delete, label, annotate, patch, wait',
  Scale: 'scale, autoscale',
  Nodes: 'cordon, uncordon, drain, taint',
  Access: 'auth can-i, config',
}

export const overview = [
  'kubectl controls the Kubernetes cluster manager.',
  ...Object.entries(commandGroups).map(([group, names]) => `${`${group}:`.padEnd(8)}${names}`),
  'Begin with: kubectl get pods',
].join('\n')

/** The arguments and an example for each command. `create KIND` takes NAME unless it is listed here. */
export const usages: Readonly<Record<string, readonly [words: string, example: string]>> = {
  'get': ['TYPE [NAME]', 'get pods -o wide'],
  'describe': ['TYPE [NAME]', 'describe deployment web'],
  'logs': ['POD', 'logs deploy/web'],
  'exec': ['POD -- COMMAND', 'exec deploy/web -- ls /tmp'],
  'events': ['', 'events --types=Warning'],
  'explain': ['TYPE[.FIELD]', 'explain node.spec.taints'],
  'apply': ['-f FILE', 'apply -f -'],
  'create': ['-f FILE', 'create deployment shop --image=nginx'],
  'create deployment': ['NAME --image=IMAGE', 'create deployment shop --image=nginx --replicas=2'],
  'create configmap': ['NAME --from-literal=KEY=VALUE', 'create configmap settings --from-literal=a=1'],
  'create secret generic': ['NAME --from-literal=KEY=VALUE', 'create secret generic key --from-literal=a=b'],
  'create job': ['NAME --image=IMAGE -- COMMAND', 'create job once --image=busybox -- date'],
  'create cronjob': ['NAME --image=IMAGE --schedule=TIMES', 'create cronjob c --image=busybox --schedule="0 * * * *"'],
  'create service clusterip': ['NAME --tcp=PORT', 'create service clusterip shop --tcp=80'],
  'create service nodeport': ['NAME --tcp=PORT', 'create service nodeport shop --tcp=80'],
  'create service loadbalancer': ['NAME --tcp=PORT', 'create service loadbalancer shop --tcp=80'],
  'create token': ['SERVICEACCOUNT', 'create token default --duration=1h'],
  'run': ['NAME --image=IMAGE', 'run box --image=busybox'],
  'expose': ['TYPE NAME --port=PORT', 'expose deployment web --name=front --port=80'],
  'scale': ['TYPE NAME --replicas=COUNT', 'scale deployment web --replicas=4'],
  'autoscale': ['TYPE NAME --max=COUNT', 'autoscale deployment web --min=2 --max=5 --cpu=50%'],
  'top pods': ['[NAME]', 'top pods --sort-by=cpu'],
  'set image': ['TYPE NAME CONTAINER=IMAGE', 'set image deployment web nginx=nginx:1.29'],
  'set resources': ['TYPE NAME --requests=cpu=COUNT', 'set resources deployment web --requests=cpu=1,memory=1Gi'],
  'set env': ['TYPE NAME KEY=VALUE, or KEY- to remove it', 'set env deployment web MODE=test'],
  'set selector': ['service NAME KEY=VALUE', 'set selector service web app=web'],
  'auth can-i': ['VERB TYPE', 'auth can-i delete pods'],
  'rollout status': ['TYPE NAME', 'rollout status deployment web'],
  'rollout history': ['TYPE NAME', 'rollout history deployment web'],
  'rollout undo': ['TYPE NAME', 'rollout undo deployment web'],
  'rollout restart': ['TYPE NAME', 'rollout restart deployment web'],
  'rollout pause': ['TYPE NAME', 'rollout pause deployment web'],
  'rollout resume': ['TYPE NAME', 'rollout resume deployment web'],
  'delete': ['TYPE NAME', 'delete service web'],
  'label': ['TYPE NAME KEY=VALUE, or KEY- to remove it', 'label node node-1 disk=fast'],
  'annotate': ['TYPE NAME KEY=VALUE, or KEY- to remove it', 'annotate deployment web note=mine'],
  'patch': ['TYPE NAME -p PATCH', `patch deployment web -p '{"spec":{"replicas":4}}'`],
  'wait': ['TYPE NAME --for=condition=CONDITION', 'wait deployment web --for=condition=Available'],
  'cordon': ['NODE', 'cordon node-1'],
  'uncordon': ['NODE', 'uncordon node-1'],
  'drain': ['NODE', 'drain node-1 --ignore-daemonsets'],
  'taint': ['node NAME KEY=VALUE:EFFECT, or KEY- to remove it', 'taint node node-1 team=blue:NoSchedule'],
}

/** Nearly fits the terminal on a phone, and fits any other. */
const HELP_WIDTH = 72

export function formatCommandHelp(name: string, flags: string): string {
  const [words, example] = usages[name] ?? [name.startsWith('create ') ? 'NAME' : '']
  const names = indentText('Flags: '.length, wrapText(HELP_WIDTH, getFlagNames(flags).join(' '))).trimStart()
  return [
    `Usage: kubectl ${name} ${words}`.trimEnd(),
    ...(example ? [`Example: kubectl ${example}`] : []),
    `Flags: ${names}`,
  ].join('\n')
}

/** Formats the help for a command that only has subcommands, such as `rollout`. */
export function formatGroupHelp(first: string, subcommands: readonly string[]): string {
  return `Usage: kubectl ${first} COMMAND\nCommands: ${subcommands.join(', ')}`
}

import type { KubectlApi } from '#cluster/kubectl'
/** A sequence of commands that the built-in kubectl and a real one each run on identical clusters. */
import type { ClusterConnection, Simulation } from '#cluster/simulation'
import type { ClusterClock } from '../src/server/serve.ts'
import { getApiServer } from '#cluster/apiserver'
import { clusterHandlers, runTo, startCluster, step } from '#cluster/simulation'
import { createConnectionApi } from './connection-api.ts'

export interface SessionCommand {
  line: string
  input?: string
}

const web = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: { app: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
      - name: nginx
        image: nginx:1.28
        ports: [{ containerPort: 80 }]
        resources: { requests: { cpu: 250m, memory: 64Mi }, limits: { memory: 128Mi } }
        readinessProbe: { httpGet: { path: /, port: 80 } }
        env: [{ name: COLOUR, value: blue }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`

/** One command per line. Lines that start with `|` are its standard input. */
const script = `
get nodes
get nodes -o wide
get pods
get ns
get all
apply -f -
${web.replaceAll(/^/gm, '| ')}
rollout status deploy/web
apply -f -
${web.replaceAll(/^/gm, '| ')}
get deploy,rs,po,svc
get deploy,rs,po,svc,ep,endpointslices -o wide
get deploy web -o yaml
get deploy web -o json
get deploy web -o name
get po -l app=web -o name
get po -l app=none
get po -A
get po --show-labels
get po -L app
get po --no-headers
get nodes -o name
get svc,deploy -o yaml
describe deploy web
describe deploy/web
describe svc web
describe pod web
describe pod -l app=web
describe node node-1
describe rs
apply -f -
${web.replace('replicas: 3', 'replicas: 4').replace('blue', 'green').replaceAll(/^/gm, '| ')}
rollout status deploy/web
rollout history deploy/web
rollout history deploy/web --revision=2
get rs
rollout undo deploy/web
rollout status deploy web
rollout history deploy web
rollout undo deploy/web --to-revision=9
scale deploy/web --replicas=2
scale deploy web --replicas=5 --current-replicas=1
get deploy web
set image deploy/web nginx=nginx:1.29
rollout status deploy/web
set image deploy/web nginx=nginx:1.29
set image deploy/web other=nginx:1.29
rollout pause deploy/web
rollout pause deploy/web
rollout restart deploy/web
rollout resume deploy/web
rollout restart deploy/web
rollout status deploy/web
run one --image=nginx
run two --image=nginx --port=80 --labels=app=two,tier=x --env=A=b
run three --image=nginx --dry-run=client -o yaml
run one --image=nginx
get pods one two
get pods one nobody
logs one
logs one --tail=1
logs deploy/web
logs nobody
label pod one tier=front
label pod one tier=back
label pod one tier=back --overwrite
label pod one tier-
label nodes --all disk=ssd
get nodes -l disk=ssd
annotate pod one note=hello
annotate pod one note=again
taint nodes node-1 dedicated=db:NoSchedule
taint nodes node-1 dedicated=db:NoSchedule
describe node node-1
taint nodes node-1 dedicated-
cordon node-2
cordon node-2
get nodes
drain node-2
drain node-2 --force
uncordon node-2
uncordon node-2
create deployment api --image=nginx --replicas=2
create deployment api --image=nginx
create deployment other --image=nginx --port=80 --dry-run=client -o yaml
create configmap settings --from-literal=a=1 --from-literal=b=two
create secret generic key --from-literal=password=secret
create namespace shop
create job once --image=busybox -- date
create service nodeport api --tcp=80:8080 --dry-run=client -o yaml
expose deploy api --port=80
get cm,secret
get cm settings -o yaml
get svc
get deploy -n shop
get events --field-selector reason=ScalingReplicaSet
events --for deploy/web
events -n shop
explain deploy.spec.replicas
explain deploy.spec.strategy
explain svc.spec.type
explain job.spec.template.spec.affinity --recursive
get clusterroles -o name
describe clusterrole view
describe clusterrole edit
describe clusterrolebinding cluster-admin
explain cm
explain pod.spec.nothing
patch deploy api -p '{"spec":{"replicas":1}}'
get foo
get pod/one svc/web
delete pod one two
delete pod one
delete deploy api --cascade=orphan
delete svc,cm -l app=none
delete -f -
${web.replaceAll(/^/gm, '| ')}
delete ns shop
create -f -
${web.split('---')[1]!.trim().replaceAll(/^/gm, '| ')}
create -f -
${web.split('---')[1]!.trim().replaceAll(/^/gm, '| ')}
create -f -
| apiVersion: v1
| kind: Service
| metadata: { name: Wrong_Name }
| spec: { ports: [] }
create -f -
| apiVersion: v1
| kind: Service
| metadata: { name: wrong }
| spec: { prots: [] }
`

export const session: readonly SessionCommand[] = script
  .trim()
  .split('\n')
  .reduce<SessionCommand[]>((typed, line) => {
    if (line.startsWith('| ')) typed.at(-1)!.input = `${typed.at(-1)!.input ?? ''}${line.slice(2)}\n`
    else if (line.trim() && line !== '|') typed.push({ line })
    return typed
  }, [])

/** In simulated time. */
const COMMAND_GAP_MS = 8_000

/** Advances to just after a full second, so that no age changes while the next command runs. */
export function settleCluster(cluster: Simulation): void {
  const { epoch } = getApiServer(cluster)
  const next = Math.ceil((epoch + cluster.now + COMMAND_GAP_MS) / 1_000) * 1_000 + 100
  runTo(cluster, clusterHandlers, next - epoch)
}

/**
 * A clock that advances, at full speed, only while a request is pending or a client has polled for longer than
 * `maxWaitMs`. A client that has stalled on a busy machine looks the same, unless `mayPoll` rules it out.
 */
export function createOnDemandClock(maxWaitMs = 1_500, mayPoll = (): boolean => true): ClusterClock {
  return (cluster, connection) => {
    let timer: NodeJS.Timeout | undefined
    let stopped = false
    // Some commands poll every second, so time must eventually pass on its own.
    let [began, before] = [performance.now(), cluster.now]
    const push = setInterval(() => {
      if (cluster.now - before > COMMAND_GAP_MS / 2) began = performance.now()
      if (mayPoll() && performance.now() - began > maxWaitMs) runTo(cluster, clusterHandlers, cluster.now + 1_000)
      before = cluster.now
    }, 250)
    const tick = () => {
      timer = undefined
      if (stopped) return
      while (connection.isWaiting() && step(cluster, clusterHandlers)) connection.deliver()
      if (connection.isWatched()) {
        runTo(cluster, clusterHandlers, cluster.now + 20)
        connection.deliver()
        timer = setTimeout(tick, 1)
      }
    }
    const wake = () => {
      timer ??= setTimeout(tick, 0)
    }
    return {
      wake,
      stop: () => {
        stopped = true
        clearInterval(push)
        clearTimeout(timer)
      },
    }
  }
}

export const onDemandClock: ClusterClock = createOnDemandClock()

/** For slow machines: time rarely passes between two responses. */
export const slowOnDemandClock: ClusterClock = createOnDemandClock(5_000)

export const createTestCluster = (): Simulation => startCluster({ nodes: 4 })

export function createOnDemandApi(
  cluster: Simulation,
  connection: ClusterConnection,
): { api: KubectlApi; stop: () => void } {
  // The built-in kubectl advances the clock itself when it sleeps.
  const { wake, stop } = createOnDemandClock(Infinity)(cluster, connection)
  const api = createConnectionApi(connection, {
    now: () => getApiServer(cluster).epoch + cluster.now,
    sleep: async ms => runTo(cluster, clusterHandlers, cluster.now + ms),
    wake,
  })
  return { api, stop }
}

/**
 * Masks what varies between runs (ages, times, UIDs, generated names, addresses), and ignores column widths and line
 * order.
 */
export function normalizeOutput(output: string): string {
  return output
    .replaceAll(/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g, 'UID')
    .replaceAll(/\b[\da-f]{32,64}\b/g, 'HEX')
    .replaceAll(/\b\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replaceAll(/\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000/g, 'TIME')
    .replaceAll(/\b(?:\d+[smhdy]){1,2}\b(?: \(x\d+ over \w+\))?/g, 'AGE')
    .replaceAll(/\b10\.(?:244|96)\.\d+\.\d+\b/g, 'IP')
    .replaceAll(/\b3[0-2]\d{3}\b/g, 'NODEPORT')
    .replaceAll(/-[bcdf-hj-np-tv-xz24-9]{7,10}\b/g, '-HASH')
    .replaceAll(/-[bcdf-hj-np-tv-xz24-9]{5}\b/g, '-DRAWN')
    .replaceAll(/pod-template-hash=\w+/g, 'pod-template-hash=HASH')
    .replaceAll(/(resourceVersion"?: )"\d+"/g, '$1"N"')
    .replaceAll(/ {2,}/g, '  ')
    .replaceAll(/-{3,}/g, '---')
    .split('\n')
    .filter(line => !line.startsWith('Waiting for '))
    .sort()
    .join('\n')
    .trim()
}

/** Inputs of `etcd-watch`, as they would be written from the Kubernetes documentation. */

const watch = (...resources: string[]) => resources.map(resource => ({ name: resource, resource }))
const createWeb = (replicas: number) => `kubectl create deployment web --image=nginx:1.27 --replicas=${replicas}`
const setImage = (tag: string) => `kubectl set image deployment/web nginx=nginx:${tag}`
const patchSettings = (patch: object) => `kubectl patch configmap settings -p '${JSON.stringify(patch)}'`
const joinManifests = (...objects: object[]) => ({
  'a.yaml': objects.map(item => JSON.stringify(item)).join('\n---\n'),
})

function createDeployment(name: string, replicas: number): object {
  const labels = { app: 'shop', version: name }
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'nginx' }] } }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { replicas, selector: { matchLabels: labels }, template },
  }
}

function createPod(container: object): object {
  const spec = { containers: [{ name: 'web', image: 'nginx', ...container }] }
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', labels: { app: 'web' } }, spec }
}

const CONTROLLER = { name: 'ReplicaSet controller' }
const APPLY = 'kubectl apply -f a.yaml'
const CREATE_SETTINGS = 'kubectl create configmap settings --from-literal=fruit=apple'
const SHOP_SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'shop' },
  spec: { selector: { app: 'shop', version: 'blue' }, ports: [{ port: 80 }] },
}
const JOB_POD = {
  restartPolicy: 'Never',
  containers: [{ name: 'copy', image: 'busybox', command: ['echo', 'copied'] }],
}
const JOB = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'backup' },
  spec: { completions: 2, template: { spec: JOB_POD } },
}

export const WATCH_EXAMPLES = {
  crashLoop: {
    watchers: watch('pods'),
    writes: [`kubectl run crash --image=busybox -- sh -c 'sleep 5; exit 1'`],
  },
  badImage: { watchers: watch('pods', 'deployments'), setup: [createWeb(2)], writes: [setImage('1.161')] },
  rollback: {
    watchers: watch('replicasets'),
    setup: [createWeb(2)],
    writes: [setImage('1.161'), 'kubectl rollout undo deployment/web'],
  },
  rollout: { watchers: watch('pods'), setup: [createWeb(3)], writes: [setImage('1.28')] },
  newImage: { watchers: watch('deployments'), setup: [createWeb(3)], writes: [setImage('1.28')] },
  blueGreen: {
    watchers: watch('endpointslices', 'pods'),
    files: joinManifests(createDeployment('blue', 1), createDeployment('green', 1), SHOP_SERVICE),
    setup: [APPLY],
    writes: ['kubectl set selector service shop app=shop,version=green'],
  },
  twoWorkloads: {
    watchers: watch('pods'),
    files: {
      ...joinManifests(createDeployment('blue', 0), createDeployment('green', 1)),
      'before.yaml': joinManifests(createDeployment('blue', 1), createDeployment('green', 0))['a.yaml'],
    },
    setup: ['kubectl apply -f before.yaml'],
    writes: [APPLY],
  },
  patch: {
    watchers: watch('configmaps', 'pods'),
    setup: [CREATE_SETTINGS, createWeb(1)],
    writes: [patchSettings({ data: { fruit: 'mango' } })],
  },
  patchAndRestart: {
    watchers: watch('configmaps', 'pods'),
    setup: [CREATE_SETTINGS, createWeb(1)],
    writes: [patchSettings({ data: { fruit: 'mango' } }), 'kubectl rollout restart deployment web'],
  },
  label: {
    watchers: watch('configmaps'),
    setup: [CREATE_SETTINGS],
    writes: ['kubectl label configmap settings env=dev'],
  },
  finalizer: {
    watchers: watch('configmaps'),
    setup: [CREATE_SETTINGS, patchSettings({ metadata: { finalizers: ['example.com/keep'] } })],
    writes: ['kubectl delete configmap settings --wait=false'],
  },
  namespace: {
    watchers: [...watch('namespaces'), { name: 'pods', namespace: 'staging' }],
    setup: ['kubectl create namespace staging', 'kubectl run web --image=nginx -n staging'],
    writes: ['kubectl delete namespace staging'],
  },
  job: { watchers: watch('pods', 'jobs'), files: joinManifests(JOB), writes: [APPLY] },
  run: { watchers: watch('pods'), writes: ['kubectl run web --image=nginx'] },
  heal: { watchers: [CONTROLLER], setup: [createWeb(3)], writes: ['kubectl delete pod A'] },
  healUncounted: { watchers: watch('pods'), setup: [createWeb(3)], writes: ['kubectl delete pod A'] },
  healSome: {
    watchers: watch('pods'),
    setup: [createWeb(1), 'kubectl run solo --image=nginx'],
    writes: ['kubectl delete pod solo A'],
  },
  scaleUp: { watchers: [CONTROLLER], setup: [createWeb(3)], writes: ['kubectl scale deployment web --replicas=5'] },
  cascade: { watchers: watch('deployments', 'pods'), setup: [createWeb(3)], writes: ['kubectl delete deployment web'] },
  sameName: {
    watchers: [{ name: 'audit', namespace: '*' }],
    setup: ['kubectl create namespace dev', 'kubectl run web --image=nginx', 'kubectl run web -n dev --image=nginx'],
    writes: ['kubectl delete pod web -n dev'],
  },
  readiness: {
    watchers: watch('pods', 'endpointslices'),
    files: joinManifests(createPod({ readinessProbe: { httpGet: { path: '/index.html', port: 80 } } })),
    setup: [APPLY, 'kubectl expose pod web --port=80'],
    writes: ['kubectl exec web -- rm /usr/share/nginx/html/index.html'],
  },
  tooLarge: {
    watchers: watch('pods'),
    files: joinManifests(createPod({ resources: { requests: { cpu: '100' } } })),
    writes: [APPLY],
  },
  drain: { watchers: watch('nodes', 'pods'), setup: [createWeb(1)], writes: ['kubectl drain node-2'] },
  uncordon: { watchers: watch('nodes'), writes: ['kubectl cordon node-2', 'kubectl uncordon node-2'] },
  drainAndUncordon: {
    watchers: watch('nodes', 'pods'),
    setup: [createWeb(1)],
    writes: ['kubectl drain node-2', 'kubectl uncordon node-2'],
  },
  twoPatches: {
    watchers: watch('configmaps'),
    setup: [CREATE_SETTINGS],
    writes: ['mango', 'kiwi'].map(fruit => patchSettings({ data: { fruit } })),
  },
  restored: {
    watchers: watch('configmaps'),
    setup: [CREATE_SETTINGS],
    writes: ['mango', 'apple'].map(fruit => patchSettings({ data: { fruit } })),
  },
  threeRuns: { watchers: watch('pods'), writes: ['a', 'b', 'c'].map(name => `kubectl run ${name} --image=nginx`) },
  createAndHeal: { watchers: [CONTROLLER], writes: [createWeb(3), 'kubectl delete pod A'] },
  downAndUp: {
    watchers: watch('pods'),
    setup: [createWeb(2)],
    writes: [1, 2].map(replicas => `kubectl scale deployment web --replicas=${replicas}`),
  },
  unnamedNeighbour: {
    watchers: watch('deployments'),
    files: joinManifests(createDeployment('blue', 1), createDeployment('green', 1)),
    setup: [APPLY],
    writes: ['kubectl scale deployment blue --replicas=2'],
  },
  caughtUp: {
    watchers: [{ name: 'dashboard', offline: [1] }],
    writes: ['kubectl run web --image=nginx', 'kubectl label pod web tier=front'],
  },
  noControllers: {
    watchers: watch('deployments', 'pods'),
    setup: [createWeb(1), 'stop controllers'],
    writes: ['kubectl scale deployment web --replicas=3'],
  },
}

import type { Tutorial } from './run-tutorial.ts'

/** The cluster has no dynamic provisioning, so the volumes are created first, as the tutorial allows. */
const volumes = Array.from(
  { length: 5 },
  (_, at) => `apiVersion: v1
kind: PersistentVolume
metadata: { name: disk-${at} }
spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /srv/disk-${at} } }
`,
).join('---\n')

function createWebManifest(replicas: number, image = '0.21') {
  return `apiVersion: v1
kind: Service
metadata: { name: nginx, labels: { app: nginx } }
spec: { clusterIP: None, selector: { app: nginx }, ports: [{ port: 80, name: web }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: web }
spec:
  serviceName: nginx
  replicas: ${replicas}
  selector: { matchLabels: { app: nginx } }
  template:
    metadata: { labels: { app: nginx } }
    spec:
      containers:
      - name: nginx
        image: registry.k8s.io/nginx-slim:${image}
        ports: [{ containerPort: 80, name: web }]
        volumeMounts: [{ name: www, mountPath: /usr/share/nginx/html }]
  volumeClaimTemplates:
  - metadata: { name: www }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`
}

const getImageCommand = (pod: string) =>
  `get pod ${pod} --template '{{range $i, $c := .spec.containers}}{{$c.image}}{{end}}'`
function setImage(tag: string) {
  return `patch statefulset web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/image","value":"registry.k8s.io/nginx-slim:${tag}"}]'`
}
function setPartition(partition: number) {
  return (
    'patch statefulset web -p ' +
    `'{"spec":{"updateStrategy":{"type":"RollingUpdate","rollingUpdate":{"partition":${partition}}}}}'`
  )
}
function matchRunning(...names: string[]) {
  return new RegExp(`^NAME[^\\n]*\\n${names.map(name => `${name} +1/1 +Running[^\\n]*\\n`).join('')}$`)
}

export const statefulSetBasics: Tutorial = {
  url: 'https://kubernetes.io/docs/tutorials/stateful-application/basic-stateful-set/',
  nodes: 1,
  steps: [
    ['apply -f -', /disk-4 created/, volumes],
    ['apply -f -', /^service\/nginx created\nstatefulset.apps\/web created$/m, createWebManifest(2)],
    ['get service nginx', /nginx +ClusterIP +None +<none> +80\/TCP/],
    ['get statefulset web', /web +2\/2/],
    ['get pods -l app=nginx', matchRunning('web-0', 'web-1')],
    ['exec web-0 -- sh -c hostname', /^web-0$/m],
    ['exec web-1 -- sh -c hostname', /^web-1$/m],
    [
      'run -i --image busybox:1.28 dns-test --restart=Never --rm -- nslookup web-0.nginx',
      /Name: +web-0.nginx\nAddress 1: 10\.244\.[\d.]+ web-0.nginx.default.svc.cluster.local/,
    ],
    ['delete pod -l app=nginx', /pod "web-0" deleted[^\n]*\npod "web-1" deleted/],
    ['get pods -l app=nginx', matchRunning('web-0', 'web-1')],
    ['get pvc -l app=nginx', /www-web-0 +Bound[\s\S]*www-web-1 +Bound/],
    ['exec web-0 -- curl -s http://localhost/', /403 Forbidden/],
    [`exec web-0 -- sh -c 'echo "$(hostname)" > /usr/share/nginx/html/index.html'`, /^$/],
    [`exec web-1 -- sh -c 'echo "$(hostname)" > /usr/share/nginx/html/index.html'`, /^$/],
    ['exec web-0 -- curl -s http://localhost/', /^web-0\n$/],
    ['delete pod -l app=nginx', /deleted/],
    ['exec web-0 -- curl -s http://localhost/', /^web-0\n$/],
    ['exec web-0 -- curl -s http://web-1.nginx/', /^web-1\n$/],

    ['scale sts web --replicas=5', /scaled/],
    ['get pods -l app=nginx', matchRunning('web-0', 'web-1', 'web-2', 'web-3', 'web-4')],
    [`patch sts web -p '{"spec":{"replicas":3}}'`, /patched/],
    ['get pods -l app=nginx', matchRunning('web-0', 'web-1', 'web-2')],
    ['get pvc -l app=nginx --no-headers -o name', /^(?:persistentvolumeclaim\/www-web-\d\n){5}$/],

    [setImage('0.24'), /patched/],
    ['rollout status sts/web', /rolling update complete 3 pods|partitioned roll out complete/],
    [getImageCommand('web-0'), /nginx-slim:0.24$/],
    [setPartition(3), /patched/],
    [setImage('0.21'), /patched/],
    ['delete pod web-2', /deleted/],
    [getImageCommand('web-2'), /nginx-slim:0.24$/],
    [setPartition(2), /patched/],
    ['get pods -l app=nginx', matchRunning('web-0', 'web-1', 'web-2')],
    [getImageCommand('web-2'), /nginx-slim:0.21$/],
    ['delete pod web-1', /deleted/],
    [getImageCommand('web-1'), /nginx-slim:0.24$/],
    [setPartition(0), /patched/],
    ['rollout status sts/web', /complete/],
    [getImageCommand('web-0'), /nginx-slim:0.21$/],

    ['delete statefulset web --cascade=orphan', /deleted/],
    ['get pods -l app=nginx', matchRunning('web-0', 'web-1', 'web-2')],
    ['delete pod web-0', /deleted/],
    ['get pods -l app=nginx', matchRunning('web-1', 'web-2')],
    ['apply -f -', /service\/nginx unchanged\nstatefulset.apps\/web created/, createWebManifest(2)],
    ['get pods -l app=nginx', matchRunning('web-0', 'web-1')],
    ['exec web-0 -- curl -s http://localhost/', /^web-0\n$/],
    ['delete statefulset web', /deleted/],
    ['get pods -l app=nginx', /No resources found/],
    ['delete service nginx', /deleted/],
    ['delete pvc -l app=nginx', /www-web-4" deleted/],
  ],
}

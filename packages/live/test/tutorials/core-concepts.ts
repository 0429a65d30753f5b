import type { Tutorial } from './run-tutorial.ts'

export const coreConcepts: Tutorial = {
  url: 'https://github.com/dgkanatsios/CKAD-exercises/blob/main/a.core_concepts.md',
  steps: [
    ['create namespace mynamespace', /created/],
    ['run nginx --image=nginx --restart=Never -n mynamespace', /^pod\/nginx created$/m],
    [
      'run nginx --image=nginx --restart=Never --dry-run=client -n mynamespace -o yaml',
      /^ {2}- image: nginx$[\s\S]+^ {2}restartPolicy: Never$/m,
    ],
    [
      'run busybox --image=busybox --command --restart=Never -i --rm -- env',
      /^HOSTNAME=busybox$[\s\S]+^KUBERNETES_SERVICE_PORT=443$/m,
    ],
    ['run busybox --image=busybox --command --restart=Never -- env', /created/],
    ['logs busybox', /^HOSTNAME=busybox$/m],
    ['delete pod busybox', /deleted/],
    [
      'create namespace myns -o yaml --dry-run=client',
      /^kind: Namespace\nmetadata:\n(?: {2}creationTimestamp: null\n)? {2}name: myns$/m,
    ],
    [
      'create quota myrq --hard=cpu=1,memory=1G,pods=2 --dry-run=client -o yaml',
      /^ {4}cpu: "1"\n {4}memory: 1G\n {4}pods: "2"$/m,
    ],
    ['get po --all-namespaces', /^mynamespace +nginx +1\/1 +Running/m],
    ['run nginx --image=nginx --restart=Never --port=80', /created/],
    ['set image pod/nginx nginx=nginx:1.24.0', /^pod\/nginx image updated$/m],
    ['describe po nginx', /Container nginx definition changed, will be restarted/],
    [`get po nginx -o jsonpath='{.spec.containers[].image}{"\\n"}'`, /^nginx:1.24.0$/m],
    [`IP=get pod nginx -o jsonpath='{.status.podIP}'`, /^10\.244\.\d+\.\d+$/],
    [
      'run busybox --image=busybox --rm -i --restart=Never -- wget -O- <IP>:80',
      /Connecting to <IP>(?::80)? \(<IP>:80\)[\s\S]+<title>Welcome to nginx!<\/title>/,
    ],
    ['get po nginx -o yaml', /^ {2}phase: Running$/m],
    ['logs nginx', /start worker processes/],
    ['logs nginx -p', /start worker processes/],
    ['exec nginx -- ls /tmp', /^$/],
    [`run busybox --image=busybox -i --restart=Never -- echo 'hello world'`, /^hello world$/m],
    ['delete po busybox', /deleted/],
    [
      `run busybox --image=busybox -i --rm --restart=Never -- /bin/sh -c 'echo hello world'`,
      /^hello world$[\s\S]+pod "busybox" deleted/m,
    ],
    ['get po', /^NAME[^\n]*\nnginx [^\n]*\n$/],
    ['delete po nginx', /deleted/],
    ['run nginx --image=nginx --restart=Never --env=var1=val1', /created/],
    ['exec -it nginx -- env', /^var1=val1$/m],
    [`exec -it nginx -- sh -c 'echo $var1'`, /^val1$/m],
  ],
}

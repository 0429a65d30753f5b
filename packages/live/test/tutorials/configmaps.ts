import type { Tutorial } from './run-tutorial.ts'

const game = 'enemies=aliens\nlives=3\nsecret.code.allowed=true\n'
function createPodManifest(name: string, spec: string) {
  return `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  restartPolicy: Never
  containers:
  - name: test
    image: registry.k8s.io/busybox:1.27.2
${spec.replaceAll(/^/gm, '    ')}
`
}
const createVolumeSpec = (items = '') => `  volumes: [{ name: config, configMap: { name: special${items} } }]`

export const configMaps: Tutorial = {
  url: 'https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/',
  files: {
    'configmap/game.properties': game,
    'configmap/ui.properties': 'color.good=purple\nhow.nice=fair\n',
    'game.env': '# A comment\nenemies=aliens\nlives=3\n',
  },
  steps: [
    ['create configmap game-config --from-file=configmap/', /^configmap\/game-config created$/m],
    // kubectl 1.32 prints the files in Go map order, which is random.
    ['describe configmaps game-config', /Name: +game-config\n[\s\S]*game.properties:\n----\nenemies=aliens\n/],
    ['describe configmaps game-config', /Name: +game-config\n[\s\S]*ui.properties:\n----\ncolor.good=purple\n/],
    [
      'get configmaps game-config -o yaml',
      /^ {2}game.properties: \|\n {4}enemies=aliens\n[\s\S]*^ {2}name: game-config$/m,
    ],
    ['create configmap game-2 --from-file=configmap/game.properties', /created/],
    ['create configmap game-env --from-env-file=game.env', /created/],
    ['get configmap game-env -o yaml', /^data:\n {2}enemies: aliens\n {2}lives: "3"\nkind/m],
    ['create configmap game-3 --from-file=special-key=configmap/game.properties', /created/],
    ['get configmap game-3 -o yaml', /^ {2}special-key: \|$/m],
    ['create configmap special --from-literal=special.how=very --from-literal=special.type=charm', /created/],
    ['get configmaps special -o yaml', /^data:\n {2}special.how: very\n {2}special.type: charm\n/m],

    [
      'apply -f -',
      /created/,
      createPodManifest(
        'one',
        'command: [/bin/sh, -c, env]\n' +
          'env: [{ name: LEVEL, valueFrom: { configMapKeyRef: { name: special, key: special.how } } }]',
      ),
    ],
    ['logs one', /^LEVEL=very$/m],
    [
      'apply -f -',
      /created/,
      createPodManifest('all', 'command: [/bin/sh, -c, env]\nenvFrom: [{ configMapRef: { name: game-env } }]'),
    ],
    ['logs all', /^enemies=aliens\nlives=3$/m],
    [
      'apply -f -',
      /created/,
      createPodManifest(
        'words',
        'command: [/bin/echo, "$(LEVEL) $(TYPE)"]\nenv:\n' +
          '- { name: LEVEL, valueFrom: { configMapKeyRef: { name: special, key: special.how } } }\n' +
          '- { name: TYPE, valueFrom: { configMapKeyRef: { name: special, key: special.type } } }',
      ),
    ],
    ['logs words', /^very charm$/m],
    [
      'apply -f -',
      /created/,
      `${createPodManifest('files', 'command: [/bin/sh, -c, ls /etc/config/]\nvolumeMounts: [{ name: config, mountPath: /etc/config }]')}${createVolumeSpec()}`,
    ],
    ['logs files', /^special.how\nspecial.type$/m],
    [
      'apply -f -',
      /created/,
      `${createPodManifest('path', 'command: [/bin/sh, -c, cat /etc/config/keys]\nvolumeMounts: [{ name: config, mountPath: /etc/config }]')}${createVolumeSpec(', items: [{ key: special.how, path: keys }]')}`,
    ],
    ['logs path', /^very$/m],
    [
      'apply -f -',
      /created/,
      createPodManifest(
        'lost',
        'command: [/bin/sh, -c, env]\n' +
          'env: [{ name: LEVEL, valueFrom: { configMapKeyRef: { name: nothing, key: akey } } }]',
      ),
    ],
    ['get pod lost', /CreateContainerConfigError/],
    [
      'apply -f -',
      /created/,
      createPodManifest(
        'optional',
        'command: [/bin/sh, -c, env]\n' +
          'env: [{ name: LEVEL, valueFrom: { configMapKeyRef: { name: nothing, key: akey, optional: true } } }]',
      ),
    ],
    ['get pod optional', /Completed/],
    [`patch configmap special -p '{"immutable":true}'`, /patched/],
    [
      `patch configmap special -p '{"data":{"special.how":"less"}}'`,
      /Forbidden: field is immutable when `immutable` is set/,
    ],
    ['delete configmaps game-config game-2 game-3 game-env special', /special" deleted/],
  ],
}

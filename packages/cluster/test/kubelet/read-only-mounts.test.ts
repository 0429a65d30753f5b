/** The messages and exit codes are those of BusyBox 1.35 on read-only bind mounts. */
import { beforeAll, expect, it } from 'vitest'
import { startCluster } from '../../src/index.ts'

const base = startCluster({ nodes: 1 })

const volumes = [
  { name: 'secret', secret: { secretName: 'keys' } },
  { name: 'config', configMap: { name: 'settings' } },
  { name: 'info', downwardAPI: { items: [{ path: 'f', fieldRef: { fieldPath: 'metadata.name' } }] } },
  { name: 'all', projected: { sources: [{ secret: { name: 'keys' } }] } },
  { name: 'claim', persistentVolumeClaim: { claimName: 'data', readOnly: true } },
  { name: 'scratch', emptyDir: {} },
]
const volumeMounts = [
  ...volumes.map(({ name }) => ({ name, mountPath: `/${name}` })),
  { name: 'scratch', mountPath: '/view/', readOnly: true },
  { name: 'scratch', mountPath: '/config/cache' },
  { name: 'config', mountPath: '/tmp/one', subPath: 'f' },
]

function create(kind: string, name: string, spec: object) {
  return base.kubectl('create -f -', JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, spec }))
}

function createPod(name: string, script: string, fields: object = {}) {
  const container = { name, image: 'busybox', command: ['sh', '-c', script], volumeMounts, ...fields }
  return create('Pod', name, { volumes, containers: [container], restartPolicy: 'Never' })
}

const exec = (script: string, pod = 'box') => base.checkpoint().kubectl(`exec ${pod} -- sh -c '${script}'`)

beforeAll(async () => {
  const accessModes = ['ReadWriteOnce']
  const size = { storage: '1Gi' }
  await base.kubectl('create secret generic keys --from-literal=f=x')
  await base.kubectl('create configmap settings --from-literal=f=x')
  await base.kubectl('run web --image=nginx --port=80 --expose')
  await create('PersistentVolume', 'data', { accessModes, capacity: size, hostPath: { path: '/mnt' } })
  await create('PersistentVolumeClaim', 'data', { accessModes, resources: { requests: size } })
  await createPod('box', 'echo a > /tmp/a; sleep 9999')
  await createPod('locked', 'sleep 9999', { securityContext: { readOnlyRootFilesystem: true } })
  await createPod('writer', 'echo y > /secret/f')
  base.pass(30_000)
})

it.each(['/secret', '/config', '/info', '/all', '/claim', '/view', '/var/run/secrets/kubernetes.io/serviceaccount'])(
  'refuses a write to %s',
  async folder => {
    const { code, errors } = await exec(`echo y > ${folder}/n`)

    expect(errors).toContain(`sh: can't create ${folder}/n: Read-only file system\n`)
    expect(code).toBe(1)
  },
)

it.each([
  ['echo y >> /tmp/one', "sh: can't create /tmp/one"],
  ['echo y | tee /secret/f', 'tee: /secret/f'],
  ['cd /secret; touch f', 'touch: f'],
  ['cp /tmp/a /secret/', "cp: can't create '/secret/a'"],
  ['mv /tmp/a /secret/n', "mv: can't create '/secret/n'"],
  ['mv /secret/f /secret/n', "mv: can't rename '/secret/f'"],
  ['mv /secret/f /tmp/n', "mv: can't remove '/secret/f'"],
  ['ln -s /tmp/a /secret/n', 'ln: /secret/n'],
  ['rm -rf /secret', "rm: can't remove '/secret/f'"],
  ['mkdir /secret/n', "mkdir: can't create directory '/secret/n'"],
  ['sed -i s/x/y/ /secret/f', "sed: can't create temp file '/secret/fXXXXXX'"],
  ['chmod -x /secret/f', 'chmod: /secret/f'],
  ['chown -R 0 /secret/f', 'chown: /secret/f'],
  ['dd if=/dev/zero of=/secret/n count=1', "dd: can't open '/secret/n'"],
  ['cd /tmp; tar cf - a | tar xf - -C /secret', "tar: can't remove old file a"],
  ['wget -q -O /secret/f web', "wget: can't open '/secret/f'"],
])('refuses %s, and changes nothing', async (script, message) => {
  const { output, errors } = await exec(`${script}; echo code $?; ls /secret; cat /secret/f /tmp/one /tmp/a`)

  expect(errors).toBe(`${message}: Read-only file system\n`)
  expect(output).toContain('code 1\nf\nxxa')
})

it.each(['rm /tmp/one', 'sed -i s/x/y/ /tmp/one', 'mv /tmp/a /tmp/one'])('keeps a mounted file: %s', async script => {
  expect(await exec(script)).toMatchObject({ code: 1, errors: expect.stringContaining('Device or resource busy') })
})

it('writes to other volumes, also inside a read-only one', async () => {
  const script =
    'mkdir -p /secret && cp /secret/f /config/cache && mv /tmp/a /scratch && cat /config/cache/f /scratch/a'

  expect(await exec(script)).toMatchObject({ code: 0, output: 'xa\n' })
})

it('writes only to volumes with readOnlyRootFilesystem', async () => {
  const { errors } = await exec('touch /tmp/n /scratch/n /dev/shm/n; echo y > /dev/null', 'locked')

  expect(errors).toBe('touch: /tmp/n: Read-only file system\n')
})

it("fails a container's own script", async () => {
  expect((await base.kubectl('logs writer')).output).toContain('Read-only file system')
  expect((await base.kubectl('get pod writer')).output).toContain('Error')
})

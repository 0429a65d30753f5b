// @module-tag slow
/** Without `isVerbatim`, `shown` and the errors are published. */
import { describe, expect, it } from 'vitest'
import { recordLines } from './record-lines.ts'

/** Plain, reversed, in upper case, cut, and in base64 at each offset. */
const RE_MARKER = /quo|okka|akko|cXVva2|F1b2tr|xdW9ra|47771/i

const toFile = (...objects: object[]) => objects.map(object => JSON.stringify(object)).join('\n---\n')
const define = (kind: string, name: string, fields: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  ...fields,
})

function createPod(container: object, volumes: object[] = []): object {
  const metadata = { name: 'web', annotations: { owner: 'quokka-team' } }
  return define('Pod', 'web', {
    metadata,
    spec: { containers: [{ name: 'app', image: 'nginx', ...container }], volumes },
  })
}

const SETTINGS = define('ConfigMap', 'settings', { data: { COLOR: 'blue', size: 'large', NOTE: 'first\nquokka note' } })
const PLAIN_POD = createPod(
  {
    envFrom: [{ configMapRef: { name: 'settings' } }],
    env: [
      { name: 'HOST', value: 'quokka.example.com' },
      { name: 'PORT', value: '47771' },
      { name: 'CUP', valueFrom: { configMapKeyRef: { name: 'settings', key: 'size' } } },
    ],
    volumeMounts: [{ name: 'settings', mountPath: '/etc/config' }],
  },
  [{ name: 'settings', configMap: { name: 'settings' } }],
)
const SECRET = define('Secret', 'db', { stringData: { PHRASE: 'quokka$%:okka 7', USER: 'nginx', SIGNS: '%&%&' } })
const SECRET_POD = createPod(
  {
    command: ['sh', '-c', 'echo $PHRASE | base64; echo $PHRASE | tr a-z A-Z; sleep 3600'],
    envFrom: [{ secretRef: { name: 'db' } }, { configMapRef: { name: 'settings' } }],
    volumeMounts: [{ name: 'db', mountPath: '/etc/secret' }],
  },
  [{ name: 'db', secret: { secretName: 'db' } }],
)

async function listOutputs(file: string, commands: readonly string[], setup: string[] = []): Promise<string[]> {
  const files = { 'all.yaml': `# quokka comment\n${file}` }
  const shown = await recordLines(commands, { files, setup: ['kubectl apply -f all.yaml', ...setup] })

  for (const command of shown) expect(JSON.stringify(command)).not.toMatch(RE_MARKER)
  return shown.map(({ output }) => output?.text ?? '')
}

describe('a file’s values', () => {
  const file = toFile(SETTINGS, PLAIN_POD)

  it('are shown if a command asks for them by name', async () => {
    const outputs = await listOutputs(file, [
      'kubectl exec web -- printenv COLOR',
      'kubectl exec web -- printenv CUP',
      'kubectl exec web -- cat /etc/config/size',
      'kubectl exec web -- env | grep COLOR',
      `kubectl get configmap settings -o jsonpath='{.data.COLOR}'`,
    ])

    expect(outputs).toEqual(['blue', 'large', 'large', 'COLOR=blue', 'blue'])
  })

  it('are masked in a bulk output', async () => {
    const outputs = await listOutputs(file, [
      'kubectl exec web -- env',
      'kubectl get pod web -o yaml',
      'kubectl get configmap settings -o json',
      'kubectl describe pod web',
      'kubectl describe configmap settings',
      'kubectl exec web -- env | base64',
      'cat all.yaml',
      'kubectl get pod web -o yaml | base64',
      'kubectl set env pod/web --list',
    ])

    expect(outputs.join()).not.toMatch(/blue|large/)
    expect(outputs[0]).toContain('COLOR=***\n')
    expect(outputs[1]).toContain('image: nginx')
    expect(outputs[3]).toMatch(/Status: +Running/)
  })

  it('are masked even by name if they look like a secret', async () => {
    const env = [
      { name: 'PASSWORD', value: 'quokka' },
      { name: 'DATABASE', value: 'postgres://app:quokka1@db' },
      { name: 'OPTIONS', value: 'user=app password=quokka2' },
      { name: 'ID', value: 'quokka3x7Y9z2W4v' },
      { name: 'API_KEY', valueFrom: { configMapKeyRef: { name: 'settings', key: 'NOTE' } } },
    ]
    const commands = env.map(({ name }) => `kubectl exec web -- printenv ${name}`)

    expect(await listOutputs(toFile(SETTINGS, createPod({ env })), commands)).toEqual(env.map(() => '***'))
  })

  it('are shown once a slide has shown them', async () => {
    const patch = `kubectl patch configmap settings -p '{"data":{"COLOR":"red"}}'`
    const outputs = await listOutputs(file, [patch, 'kubectl get configmap settings -o yaml'])

    expect(outputs[1]).toContain('COLOR: red')
  })

  it('are not in an error', async () => {
    const files = {
      'all.yaml': file,
      'next.yaml': toFile(createPod({ workingDir: '/quokka', imagePullPolicy: 'Never' })),
    }
    const options = { files, setup: ['kubectl apply -f all.yaml'] }

    for (const command of ['kubectl apply -f next.yaml', 'kubectl exec web -- sh -c "env | tr a-z A-Z; exit 1"']) {
      expect(JSON.stringify(await recordLines([`! ${command}`], options))).not.toMatch(RE_MARKER)
      await expect(recordLines([command], options)).rejects.toThrow(/^(?!.*quokka).* fails: /i)
    }
  })
})

describe('a Secret’s values', () => {
  const file = toFile(SETTINGS, SECRET, SECRET_POD)

  it('are masked whole, cut, wrapped or encoded', async () => {
    const commands = [
      'kubectl exec web -- printenv PHRASE',
      'kubectl exec web -- printenv USER',
      'kubectl exec web -- printenv SIGNS',
      'kubectl exec web -- cat /etc/secret/PHRASE',
      'kubectl exec web -- printenv PHRASE | cut -c1-3',
      'kubectl exec web -- printenv PHRASE | tr a-z A-Z',
      'kubectl exec web -- printenv PHRASE | base64',
      'kubectl logs web',
      `kubectl get secret db -o jsonpath='{.data.PHRASE}'`,
      `kubectl get secret db -o jsonpath='{.data.PHRASE}' | base64 -d`,
    ]

    expect(await listOutputs(file, commands)).toEqual(commands.map(() => '***'))
  })

  it('leave names, tables and other values readable', async () => {
    const outputs = await listOutputs(file, [
      'kubectl exec web -- env',
      'kubectl exec web -- printenv COLOR',
      'kubectl get secret db -o yaml',
      'kubectl get secrets',
      'kubectl get pods | grep web',
    ])

    expect(outputs[0]).toContain('PHRASE=***')
    expect(outputs[0]).not.toContain('%')
    expect(outputs[1]).toBe('blue')
    expect(outputs[2]).toContain('PHRASE: ***')
    expect(outputs[3]).toMatch(/db +Opaque +3/)
    expect(outputs[4]).toMatch(/web +1\/1 +Running/)
  })

  it('stay masked after the Secret is gone', async () => {
    const setup = [`kubectl patch secret db -p '{"stringData":{"PHRASE":"new"}}'`, 'kubectl delete secret db']

    expect(await listOutputs(file, ['kubectl exec web -- printenv PHRASE'], setup)).toEqual(['***'])
  })

  it('are masked if a shell passes them on', async () => {
    const shown = await recordLines([
      'WORD=quokka',
      'kubectl create secret generic a --from-literal=word=$WORD --dry-run=client -o yaml',
      'echo -n quokka2 > word.txt && kubectl create secret generic b --from-file=word.txt',
      'kubectl get secret b -o yaml',
      'echo $WORD',
    ])

    expect(JSON.stringify(shown)).not.toMatch(RE_MARKER)
  })
})

it('masks in an output what it masks in a command, shown or not', async () => {
  const run = `kubectl run web --image=nginx --env=WORD=quokka -- sh -c 'echo quokka2; sleep 3600'`
  const reads = ['kubectl exec web -- printenv WORD', 'kubectl logs web', 'kubectl describe pod web']

  expect(JSON.stringify(await recordLines([run, ...reads]))).not.toMatch(RE_MARKER)
  expect(JSON.stringify(await recordLines(reads, { setup: [run] }))).not.toMatch(RE_MARKER)
})

it('masks the values of a manifest below a command', async () => {
  const setup = [`kubectl apply -f - <<EOF\n${toFile(SETTINGS, PLAIN_POD)}\nEOF`]
  const [env, color] = await recordLines(['kubectl exec web -- env', 'kubectl exec web -- printenv COLOR'], { setup })

  expect(JSON.stringify(env)).not.toMatch(RE_MARKER)
  expect(color).toMatchObject({ line: 'kubectl exec web -- printenv COLOR', output: { text: 'blue' } })
})

it('masks nothing if the article shows the commands', async () => {
  const options = { files: { 'all.yaml': toFile(SETTINGS, SECRET, SECRET_POD) }, isVerbatim: true }
  const [, shown] = await recordLines(['kubectl apply -f all.yaml', 'kubectl exec web -- printenv PHRASE'], options)

  expect(shown!.output!.text).toContain('quokka')
})

import { Buffer } from 'node:buffer'
import { readdirSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import process from 'node:process'
import { gunzipSync } from 'node:zlib'
import { expect, it, onTestFinished, vi } from 'vitest'
import { projectRoot } from '#base/paths'
import { compileArticle } from '../../src/deck/compile.ts'
import { TMPDIR_VARIABLE } from '../../src/safe-write/temporary-folder.ts'
import { buildSite } from '../../src/site/build-site.ts'
import { createProject } from '../run-podium.ts'

const createPod = (name: string, field = '') => `# CANARY comment
apiVersion: v1
kind: Secret
metadata: { name: db }
stringData: { password: CANARY }
---
apiVersion: v1
kind: Pod
metadata:
  name: ${name}
  annotations: { owner: CANARY }
spec:
  containers:
    - name: web
      image: registry.example/canary:1
      env: [{ name: PASSWORD, value: CANARY }]
      ${field}
`

const NODES = `apiVersion: v1
kind: Node
metadata: { name: node-1, annotations: { owner: CANARY } }
spec: { taints: [{ key: maintenance, effect: NoSchedule }] }
status:
  allocatable: { cpu: 4, memory: 8Gi }
  images: [{ names: [registry.example/canary:1], sizeBytes: 100000000 }]
`

const SLIDES = `<SchedulerDecision nodes="./nodes.yaml" pod="./moth.yaml" :files="['./bee.yaml']"
  :commands="['kubectl apply -f bee.yaml', 'kubectl taint node node-1 maintenance-']" />

---

<SchedulerDecision :pod='${JSON.stringify(createPod('from-attribute'))}' :commands="['kubectl run a --image=nginx \\\\\\n  --env=PASS=CANARY']" />

---

<SchedulerDecision :files="['./invalid.yaml']" :commands="['kubectl apply -f invalid.yaml']" />

---

<SchedulerDecision pod="./invalid.yaml" :commands="[]" />

---

# With controls

<SchedulerDecision :pod="{ name: 'single' }" />
`

const ARTICLE = `# Talk

## Directive

<!-- slide: scene scheduler-decision, input {files: [./ant.yaml], commands: [kubectl apply -f ant.yaml], captions: [Own words]} -->

Text.

<!-- slide: file a.slide.md -->
`

const FILES = {
  'talk.md': ARTICLE,
  'a.slide.md': SLIDES,
  'nodes.yaml': NODES,
  'moth.yaml': createPod('from-pod'),
  'bee.yaml': createPod('from-files'),
  'ant.yaml': createPod('from-directive'),
  'invalid.yaml': createPod('invalid', 'imagePullPolicy: CANARY'),
}

/** Returns the text, and what its base64 runs contain at each alignment. */
function decode(text: string): string {
  const runs = text.match(/[\w+/-]{24,}/g) ?? []
  const buffers = runs.flatMap(run => [0, 1, 2, 3].map(start => Buffer.from(run.slice(start), 'base64')))
  const unzipped = runs.filter(run => run.startsWith('H4sI')).map(run => gunzipSync(Buffer.from(run, 'base64')))
  return [text, ...buffers, ...unzipped].join('\n')
}

it('locates a lab’s errors, and publishes only its steps', async () => {
  const folder = createProject(FILES)
  vi.stubEnv('PODIUM_QUIET', '1')
  // The build replaces this variable until it ends. After a timeout, later files must not inherit its folder.
  vi.stubEnv(TMPDIR_VARIABLE, tmpdir())
  process.chdir(folder)
  onTestFinished(() => {
    process.chdir(projectRoot)
    vi.unstubAllEnvs()
  })

  const deck = await compileArticle('talk.md', { outDir: 'deck' })
  expect(deck.warnings).toEqual([
    expect.stringMatching(/^a\.slide\.md:10: .*invalid\.yaml:\d+: commands\[0\]: .*imagePullPolicy/),
    expect.stringMatching(/^a\.slide\.md:14: .*invalid\.yaml:\d+: pod\[1\]: .*imagePullPolicy/),
  ])
  expect(deck.warnings.join()).not.toContain('CANARY')

  await buildSite({ decks: [{ ...deck, pdf: false }], out: join(folder, 'site') })
  const entries = readdirSync(join(folder, 'site'), { recursive: true, withFileTypes: true })
  const files = entries.filter(entry => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name))
  const texts = files.map(file => [relative(folder, file), decode(`${file}\n${readFileSync(file, 'latin1')}`)] as const)
  const search = (text: string) => texts.filter(([, content]) => content.includes(text)).map(([file]) => file)

  expect(['CANARY', 'registry.example/canary'].flatMap(search)).toEqual([])
  for (const text of ['from-pod', 'from-files', 'from-attribute', 'from-directive', 'lost its taint', 'Own words'])
    expect(search(text), text).toContain(join('site', 'read', 'index.html'))

  // The controls play a single decision in the browser, without the lab's messages or its renderer.
  expect(search('{cause, select')).not.toEqual([])
  expect(['{node} lost its taint', 'final-minus'].flatMap(search)).toEqual([])
}, 600_000)

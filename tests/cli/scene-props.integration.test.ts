import { Buffer } from 'node:buffer'
import { readdirSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import process from 'node:process'
import { gunzipSync } from 'node:zlib'
import { expect, it, onTestFinished, vi } from 'vitest'
import { projectRoot } from '#base/paths'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { TMPDIR_VARIABLE } from '../../packages/cli/src/safe-write/temporary-folder.ts'
import { buildSite } from '../../packages/cli/src/site/build-site.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import {
  createMarkedWatch,
  MARKED_RESOURCES,
  RE_MARKER,
} from '../../packages/components/test/watch/marked-manifests.ts'

const KEY = `ghp_${'a1B2'.repeat(9)}`

/** Each source has its own pod name, so that the test also finds what must be published. */
const createPod = (name: string) => `
# CANARY comment
apiVersion: v1
kind: Pod

metadata:
  name: ${name}
  annotations: { token: ${KEY}, owner: CANARY }
spec:
  containers:
    - name: web
      image: nginx
      env: [{ name: PASSWORD, value: CANARY }]
  volumes:
    - { name: data, persistentVolumeClaim: { claimName: data } }
status: { podIP: CANARY }
---
`

const WATCHED = `# CANARY comment
apiVersion: v1
kind: Secret
metadata: { name: db }
stringData: { password: CANARY }
---
apiVersion: v1
kind: Pod
metadata: { name: from-watched-file }
spec:
  containers: [{ name: web, image: nginx }]
`

/** Its objects are in the watcher's list and cache, but on no card. */
const EXISTING = `apiVersion: v1
kind: Pod
metadata: { name: unlisted-pod }
spec:
  containers: [{ name: web, image: nginx }]
---
apiVersion: v1
kind: Secret
metadata: { name: unlisted-secret }
stringData: { password: CANARY }
`

/** One for each kind, with its files in a folder of its own. */
const MARKED_WATCHES = MARKED_RESOURCES.map(resource => {
  const { files, ...props } = createMarkedWatch([resource])
  const texts = Object.entries(files).map(([name, text]) => [`${resource}/${name}`, text])
  const attributes = Object.entries({ ...props, files: texts.map(([path]) => `./${path}`) })

  const tag = `<EtcdWatch ${attributes.map(([name, value]) => `:${name}='${JSON.stringify(value)}'`).join(' ')} />`
  return { tag, texts }
})

const SLIDES = `<SchedulerDecision pod="${createPod('from-attribute')}" />

---

<SchedulerDecision pod="./pod.yaml" />

---

<EtcdWatch
  :watchers="[{ name: 'audit' }, { name: 'vault', resource: 'secrets' }]"
  :files="['./watched.yaml', './existing.yaml']"
  :setup="['kubectl apply -f existing.yaml']"
  :writes="['kubectl apply -f watched.yaml']"
/>

---

# Beside a variable

<script setup>
const nodes = [{ name: 'a', cpu: 4, memory: '8Gi', labels: { token: 'ghp_${'c3D4'.repeat(9)}' } }]
</script>

<!-- <SchedulerDecision pod="{ kind: Pod, metadata: { annotations: { a: CANARY } } }" /> -->

<SchedulerDecision :nodes :pod="\`${createPod('from-template')}\`" />
`

const ARTICLE = `---
lang: en
---

# Talk

## Directive

<!--
slide: scene scheduler-decision, input {
  captions: [null, "Own {words} <b>here</b>"],
  pod: ${JSON.stringify(createPod('from-directive'))}
}
-->

Text.

<!-- slide: file a.slide.md -->

## Marked

<!-- slide: file marked.slide.md -->

## Config

Text.
`

const CONFIG = `const pod: string = \`${createPod('from-config')}\`
export default { decks: [{ article: 'talk.md', language: 'en', output: 'slides.md', slides: {
  config: { component: 'SchedulerDecision', props: { pod } },
} }] }
`

const FILES = {
  'talk.md': ARTICLE,
  'a.slide.md': SLIDES,
  'deck.config.ts': CONFIG,
  'pod.yaml': createPod('from-file'),
  'watched.yaml': WATCHED,
  'existing.yaml': EXISTING,
  'marked.slide.md': MARKED_WATCHES.map(({ tag }) => tag).join('\n\n---\n\n'),
}

function locate(file: keyof typeof FILES, text: string): string {
  return `${file}:${FILES[file].split('\n').findIndex(line => line.includes(text)) + 1}`
}

/** Returns the text, and what its base64 runs contain at each alignment. */
function decode(text: string): string {
  const runs = text.match(/[\w+/-]{24,}/g) ?? []
  const buffers = runs.flatMap(run => [0, 1, 2, 3].map(start => Buffer.from(run.slice(start), 'base64')))
  const unzipped = runs.filter(run => run.startsWith('H4sI')).map(run => gunzipSync(Buffer.from(run, 'base64')))
  return [text, ...buffers, ...unzipped].join('\n')
}

it('reports the line of each field, and builds a site without what scheduling doesn’t read', async () => {
  const folder = createProject({ ...FILES, ...Object.fromEntries(MARKED_WATCHES.flatMap(({ texts }) => texts)) })
  vi.stubEnv('PODIUM_QUIET', '1')
  // The build replaces this variable until it ends. After a timeout, later files must not inherit its folder.
  vi.stubEnv(TMPDIR_VARIABLE, tmpdir())
  process.chdir(folder)
  onTestFinished(() => {
    process.chdir(projectRoot)
    vi.unstubAllEnvs()
  })

  const deck = await compileArticle('talk.md', { outDir: 'deck', allowLeaks: true })
  expect(deck.warnings.map(warning => warning.split(': ')[0]).sort(), deck.warnings.join('\n')).toEqual(
    [
      locate('a.slide.md', 'claimName'),
      locate('a.slide.md', 'const nodes'),
      locate('a.slide.md', 'pod.yaml'),
      locate('deck.config.ts', 'claimName'),
      locate('talk.md', 'pod:'),
    ].sort(),
  )

  await buildSite({ decks: [{ ...deck, pdf: false }], out: join(folder, 'site') })
  const entries = readdirSync(join(folder, 'site'), { recursive: true, withFileTypes: true })
  const files = entries.filter(entry => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name))
  const texts = files.map(file => [relative(folder, file), decode(`${file}\n${readFileSync(file, 'latin1')}`)] as const)
  const search = (text: string) => texts.filter(([, content]) => content.includes(text)).map(([file]) => file)

  expect([...search('CANARY'), ...search(KEY)]).toEqual([])
  expect(texts.filter(([, content]) => RE_MARKER.test(content)).map(([file]) => file)).toEqual([])
  expect(search('Ingress public')).not.toEqual([])
  expect([...search('unlisted-pod'), ...search('unlisted-secret')]).toEqual([])
  expect(search('listed 1 object')).not.toEqual([])
  for (const source of ['attribute', 'template', 'directive', 'config', 'file', 'watched-file'])
    expect(search(`from-${source}`), source).not.toEqual([])
  expect(search('from-watched-file')).toContain(join('site', 'read', 'index.html'))
  expect(search('Own {words} &lt;b&gt;here')).toContain(join('site', 'read', 'index.html'))
}, 600_000)

/** Plants a marker in every kind of field, and searches the deck, the reading view, the clusters and their links. */
import type { PublishedBlock } from '#live/load-block'
import { Buffer } from 'node:buffer'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { deserializeSimulation } from '#cluster/checkpoint'
import { createMasker, filterCommand } from '#cluster/privacy'
import { list } from '#cluster/simulation'
import { buildReadingView, parseSceneBlock } from '#compiler'
import { loadBlockCheckpoints } from '#live/load-block'
import { publishBlock } from '#live/resolve-block'
import { prepareReading } from '../../../packages/cli/src/reading-view/build.ts'
import { resolveSlideFiles } from '../../../packages/kubernetes/src/deck/input-files/resolve-input-files.ts'
import { embedFiles } from '../../../packages/kubernetes/src/deck/tag-hooks.ts'
import { renderForReadingView } from '../../../packages/kubernetes/src/reading-view/render-for-reading-view.ts'
import { openLink } from '../../../packages/live/src/open-link.ts'
import { getTerminalState } from '../../../packages/live/src/terminal-state.ts'

/** `ZQZ` at the start of a value, plain or in base64. */
const RE_MARKER = /.{0,60}(?:ZQZ|WlFa).{0,20}/gi

const APP = `# ZQZcomment
apiVersion: v1
kind: Secret
metadata: { name: db }
stringData: { ZQZkey: ZQZsecret }
data: { token: ${btoa('ZQZencoded')} }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
data: { url: 'https://ZQZhost/ZQZpath', run.sh: 'echo ZQZscript' }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop, annotations: { example.com/ZQZowner: ZQZannotation } }
spec:
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop }, annotations: { team: ZQZtemplate } }
    spec:
      volumes: [{ name: v, configMap: { name: settings } }]
      containers:
        - name: shop
          image: nginx:1.27
          command: [sh, -c, 'echo ZQZcommand > /tmp/ZQZfile; sleep 3600']
          env:
            - { name: ZQZname, value: ZQZenv }
            - { name: DB, valueFrom: { secretKeyRef: { name: db, key: ZQZkey } } }
          volumeMounts: [{ name: v, mountPath: /ZQZmount }]
          readinessProbe: { exec: { command: [cat, /tmp/ZQZfile] } }
`

const FILES: Record<string, string> = { 'app.yaml': APP, 'notes.txt': 'ZQZtext', 'made-up.example.txt': 'MADEUP' }
const findText = (name: string) => FILES[name]

const BLOCK = `begin:
- export TOKEN=ZQZvariable
- kubectl create secret generic api --from-literal=a=$TOKEN --from-file=notes.txt --from-file=made-up.example.txt
- kubectl run cache --image=redis --env=A=ZQZflag -- redis-server --requirepass ZQZargument
- kubectl annotate pod cache note=ZQZnote
- kubectl patch pod cache --type=json -p '[{"op":"add","path":"/metadata/annotations/ZQZop","value":"ZQZpatch"}]'
- kubectl exec cache -- sh -c 'echo ZQZexec > /tmp/a'
---
kubectl apply -f app.yaml
kubectl delete pod A
kubectl apply -f - <<EOF
{ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "more" }, "data": { "a": "ZQZheredoc" } }
EOF`

const findMarkers = (value: unknown) => JSON.stringify(value).match(RE_MARKER) ?? []

async function loadClusters(published: PublishedBlock) {
  const { chapter, clusters } = await loadBlockCheckpoints(published)
  return { chapter, texts: clusters.map(cluster => gunzipSync(Buffer.from(cluster!, 'base64')).toString()) }
}

it('publishes no marker of a scene block, whose cluster still goes on', { tags: 'slow' }, async () => {
  const { published, played, diagnostics } = await publishBlock(parseSceneBlock(BLOCK), 'en', findText)
  const { chapter, texts } = await loadClusters(published)

  expect(findMarkers([published, chapter, texts])).toEqual([])
  expect(JSON.stringify(published)).toContain('MADEUP')
  expect(diagnostics).toEqual([])

  const pods = list(deserializeSimulation(texts.at(-1)!), 'pods')
  expect(pods.map(pod => pod.metadata.uid)).toEqual(Object.keys(played.steps.at(-1)!.state.pods))
  expect(chapter.frames.at(-1)!.podLetters!.map(([, letter]) => letter)).toEqual(['A', 'B'])
})

it('publishes no marker in the reading view or its links', { tags: 'slow' }, async () => {
  const reading = buildReadingView(`# Talk\n## Demo\n\n\`\`\`scene\n${BLOCK}\n\`\`\`\n`, { file: 'a.md' })
  const { pictures } = await renderForReadingView(reading, { hasPlayground: true, findText })
  const picture = pictures.get('demo')!
  const { links, ...scene } = picture.scene!
  const opened = await openLink(links!.findLast(Boolean)!)
  if (typeof opened === 'string') expect.fail(opened)

  expect(findMarkers([picture.steps, scene, opened.run.history, getTerminalState(opened.run)])).toEqual([])
  expect(findMarkers(['secrets', 'pods'].map(resource => list(opened.run.cluster, resource)))).toEqual([])
})

it.each([
  [BLOCK, false],
  ['begin: kubectl run cache --image=redis\n---\nkubectl apply -f app.yaml', true],
])('prints no private command in the text of the reading view: %#', { tags: 'slow' }, async (block, hasSetup) => {
  const source = `# Talk\n## Demo\n\n\`\`\`scene\n${block}\n\`\`\`\n`
  const { reading } = await prepareReading({ source, file: 'a.md', findText, links: {}, slideOf: () => undefined })
  const html = reading.passages.map(({ bodyHtml }) => bodyHtml).join('')

  expect(findMarkers(html)).toEqual([])
  expect(html).toContain('app.yaml')
  expect(html.includes('redis')).toBe(hasSetup)
})

it.each([
  'kubectl set env deployment/web MOTD="a label here" PW=ZQZ',
  'kubectl annotate pod label why=ZQZ',
  'kubectl -n taint annotate pod a why="set image ZQZ"',
  'kubectl label pod a b=c && kubectl annotate pod a why=ZQZ',
  'kubectl label pod a b=c;PW=ZQZ',
  'PW=ZQZ kubectl label pod a b=c',
])('masks the pairs of any other subcommand: %s', command => {
  expect(findMarkers(filterCommand(command))).toEqual([])
})

it.each(['$ kubectl -n a label pod b c=d', 'taint node a b=c:NoSchedule', 'k get pods; k set image deploy/a b=c'])(
  'keeps scheduling fields: %s',
  command => expect(filterCommand(command)).toBe(command),
)

it('masks a value that is shown only inside a longer word', () => {
  const { maskValue } = createMasker({ shown: ['PW=administrator'] })
  expect([maskValue('PW', 'admin'), maskValue('PW', 'administrator')]).toEqual(['hidden1', 'administrator'])
})

it('computes the picture from the real values', { tags: 'slow' }, async () => {
  const block = 'begin: kubectl run a --image=nginx --env=COLOR=blue --env=B=ZQZ\n---\nkubectl exec a -- printenv COLOR'
  const { published, frames } = await publishBlock(parseSceneBlock(block), 'en')

  expect(frames.at(-1)!.chart).toMatchObject({ command: { output: ['blue'] } })
  expect((await loadClusters(published)).texts.at(-1)).toContain('blue')
  expect(findMarkers(published)).toEqual([])
})

const SETUP = 'kubectl create secret generic db2 --from-literal=a=ZQZsetup'
const RUN = 'kubectl run b --image=redis --env=A=ZQZenv -- redis-server --requirepass ZQZargument'

it.each([
  ['etcd-watch', { watchers: [{ name: 'a' }], setup: [SETUP], writes: [RUN] }],
  ['etcd-watch', { watchers: [{ name: 'a' }], files: { 'a.yaml': APP }, writes: ['kubectl apply -f a.yaml'] }],
  ['etcd-watch', { watchers: [{ name: 'a', key: 'a' }], setup: ['etcdctl put b ZQZ'], writes: ['etcdctl put a 1'] }],
  ['scheduler-decision', { commands: [RUN, 'kubectl apply -f app.yaml'], files: ['app.yaml'] }],
])('publishes no marker of %s, as a directive or a tag (%#)', { tags: 'slow' }, async (scene, input) => {
  const { slide, problem } = await resolveSlideFiles({ scene, input }, findText)
  const json = (value: unknown) => JSON.stringify(value).replaceAll("'", '&#39;')
  const props = Object.entries(input).map(([name, value]) => `:${name}='${json(value)}'`)
  const tag = await embedFiles(
    `<${scene === 'etcd-watch' ? 'EtcdWatch' : 'SchedulerDecision'} ${props.join(' ')} />`,
    findText,
  )

  expect(problem).toBeUndefined()
  expect(tag).toContain(`:prebuilt='{"frames"`)
  expect(findMarkers([slide, tag])).toEqual([])
})

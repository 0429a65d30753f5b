/** Scene blocks as an author meets them: through the compiler, the reading view and interactive mode. */
import { Buffer } from 'node:buffer'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, it, onTestFinished } from 'vitest'
import { deserializeSimulation } from '#cluster/checkpoint'
import { list } from '#cluster/simulation'
import { buildReadingView, collectAssetRequests, parseSceneBlock } from '#compiler'
import { compileArticle } from '../../../packages/cli/src/deck/compile.ts'
import { toProblems } from '../../../packages/cli/src/log/format-error.ts'
import { renderForReadingView } from '../../../packages/kubernetes/src/reading-view/render-for-reading-view.ts'
import { findBlockRequests } from '../../../packages/kubernetes/src/vite/scene-imports.ts'
import { openLink } from '../../../packages/live/src/open-link.ts'
import { loadBlockCheckpoints, loadBlockFrames } from '../../../packages/live/src/scene-block/load-scene-block.ts'
import { resolveSceneBlock } from '../../../packages/live/src/scene-block/resolve-scene-block.ts'
import { getTerminalState } from '../../../packages/live/src/terminal-state.ts'
import { createViewState, getPodShortNames } from '../../../packages/live/src/view-state.ts'

const CREATE = 'kubectl create deployment web --image=nginx --replicas=2'
const POD = 'apiVersion: v1\nkind: Pod\nmetadata: { name: solo }\nspec: { containers: [{ name: a, image: nginx }] }\n'

/** The block's first line is line 8. */
const createArticle = (block: string, lang = 'en') =>
  `---\nlang: ${lang}\n---\n# Talk\n## Demo\n\n\`\`\`scene\n${block}\n\`\`\`\n`

async function compileBlock(block: string, files: Record<string, string> = {}, lang?: string) {
  const root = mkdtempSync(join(tmpdir(), 'podium-scene-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const folder = join(root, 'post')
  mkdirSync(folder)
  for (const [name, text] of Object.entries({ ...files, 'a.md': createArticle(block, lang) }))
    writeFileSync(join(folder, name), text)
  const deck = await compileArticle(join(folder, 'a.md'), { outDir: join(root, 'out') })
  return { ...deck, text: readFileSync(deck.entry, 'utf8') }
}

it.each(['kubectl delete pod nobody', '# 3/2 kubectl'])('reports "%s" in every block', async block => {
  const problems = await compileBlock([block, '```', '', '```scene', block].join('\n')).catch(toProblems)
  expect(problems).toMatchObject(
    [8, 12].map(line => ({ line, code: 'invalid-scene', file: expect.stringMatching(/post.a\.md$/) })),
  )
})

it('embeds an example file beside the article, and puts the captions in the notes', async () => {
  const { text, warnings } = await compileBlock(
    'kubectl apply -f pod.example.yaml',
    { 'pod.example.yaml': `\uFEFF# <b> '$'\r\n${POD}` },
    'fr',
  )
  expect(warnings).toEqual([])
  expect(JSON.parse(findBlockRequests([{ content: text }])[0]!.input!).files).toEqual({
    'pod.example.yaml': `# <b> '$'\n${POD}`,
  })
  expect(text).toMatch(/Le scheduler affecte solo à\snode-1/)
})

it('watches the files that a block reads', async () => {
  const { dependencies } = await compileBlock('kubectl apply -f pod.yaml', { 'pod.yaml': POD })
  expect(dependencies).toContainEqual(expect.stringMatching(/post[\\/]pod\.yaml$/))
})

it.each(['-f "my pod.yaml"', "--filename='./my pod.yaml'", '-f my\\ pod.yaml', '-f b.yaml,"my pod.yaml"'])(
  'reads %s',
  async argument => {
    const files = { 'my pod.yaml': POD, 'b.yaml': POD.replace('solo', 'b') }
    const { text, notices } = await compileBlock(`kubectl apply ${argument}`, files)
    expect(text).toContain('name: solo')
    expect(notices).toEqual([])
  },
)

it('refuses an API key in a block, but not in a comment of a file that it reads', async () => {
  const key = `ghp_${'a1B2'.repeat(9)}`
  const problems = await compileBlock(
    `kubectl apply -f pod.yaml\nkubectl create secret generic a --from-literal=a=${key}`,
    { 'pod.yaml': `${POD}# ${key}\n` },
  ).catch(toProblems)
  expect(problems).toMatchObject([{ line: 9, code: 'possible-secret' }])
})

it.each<[string, number, string]>([
  ['kubectl apply -f secret.yaml', 8, 'because it may hold secrets'],
  ['kubectl create secret generic a --from-env-file=.env', 8, 'because it may hold secrets'],
  ['kubectl apply -f k8s/', 8, 'Name each file, as in -f k8s/app.yaml'],
  ['kubectl apply -f k8s', 8, 'Name each file, as in -f k8s/app.yaml'],
  ['kubectl apply -f .', 8, 'Name each file, as in -f ./app.yaml'],
  ['kubectl apply -f web.yaml', 8, 'no file "web.yaml". Add title="web.yaml"'],
  ['kubectl apply -f ../outside.yaml', 8, 'no file "../outside.yaml"'],
  ['kubectl apply -f .hidden.yaml', 8, '".hidden.yaml" isn\'t read'],
  [
    `${CREATE}\nkubectl scale deployment wbe --replicas=1`,
    9,
    '"wbe" not found. To show the failure, start the line with "! "',
  ],
  ['! kubectl get nodes', 8, 'succeeds. Remove the "! "'],
  ['! kubectl apply -f https://example.com/a.yaml', 8, 'not modelled: manifests from a URL'],
  ['visitors: shop\n---\nkubectl get nodes', 8, 'there is no Service "shop"'],
  ['nodes: 1\n---\nkubectl create deployment web --image=nginx --replicas=7', 10, 'node-1 has 7 pods, and 6 fit'],
  ['kubectl create deployment web --image=nginx --replicas=5000', 8, 'Use fewer replicas'],
  ['sleep 901\nkubectl get pods', 8, 'up to 900'],
  ['kubectl get nodes\n'.repeat(21), 28, 'more than 20 clicks'],
])('reports %j at its line', async (block, line, message) => {
  await expect(
    compileBlock(block, { '../outside.yaml': POD, '.hidden.yaml': POD, 'secret.yaml': POD }),
  ).rejects.toMatchObject({
    line,
    message: expect.stringContaining(message),
  })
})

it('falls back to the automatic caption if the number of clicks has changed, and warns about cut output', async () => {
  const { text, warnings, notices } = await compileBlock(`# 3/3 Mine.\n${CREATE}\nkubectl describe deployment web`)
  expect(notices).toEqual([expect.stringMatching(/a\.md:8: .*now has 4 clicks, not 3/)])
  expect(warnings).toEqual([expect.stringMatching(/a\.md:10: .*the output is cut/)])
  expect(text).toContain('The scheduler binds A to node-1 and B to node-2.')
})

it('lists captions that can be pasted back', async () => {
  const [request] = collectAssetRequests(
    createArticle(`${CREATE}\nkubectl rollout status deployment/web\n! kubectl delete pod x`),
    'a.md',
  ).requests
  const { listing, illustration } = await resolveSceneBlock(request!, { article: 'a.md', language: 'en' })
  const pasted = await loadBlockFrames(parseSceneBlock(listing.join('\n')), 'fr')
  expect(pasted.captions.slice(1)).toEqual(illustration.cues!.slice(1))
  expect(pasted.diagnostics).toEqual([])
})

it("has every click in the reading view, and each command's first and last in print", async () => {
  const reading = buildReadingView(createArticle(`${CREATE}\nkubectl get pods`), { file: 'a.md' })
  const { pictures } = await renderForReadingView(reading, { hasPlayground: true })
  const { steps } = pictures.get('demo')!
  expect(steps.at(-1)).toMatchObject({ caption: 'kubectl get pods', altText: expect.stringContaining('Running') })
  expect(steps.slice(0, -1).map(({ isPrinted }) => Boolean(isPrinted))).toEqual([true, true, false, false, true])
})

it('links each click in the reading view to its cluster, with the files', async () => {
  const reading = buildReadingView(createArticle(`${CREATE}\nkubectl apply -f pod.yaml`), { file: 'a.md' })
  const { pictures } = await renderForReadingView(reading, { hasPlayground: true, findText: () => POD })
  const { scene, steps } = pictures.get('demo')!
  const { links = [] } = scene!
  expect(links).toHaveLength(steps.length)
  const opened = await openLink(links.at(-1)!)
  if (typeof opened === 'string') expect.fail(opened)
  expect(list(opened.run.cluster, 'pods')).toHaveLength(3)
  expect(JSON.stringify(getTerminalState(opened.run))).toContain('name: solo')
})

it('continues from any click with the same pods, letters and files', async () => {
  const script = { ...parseSceneBlock(`${CREATE}\nkubectl delete pod A`), files: { 'pod.yaml': POD } }
  const { played } = await loadBlockFrames(script, 'en')
  const { chapter, clusters } = await loadBlockCheckpoints(script)
  played.steps.forEach(({ state }, index) => {
    const cluster = deserializeSimulation(gunzipSync(Buffer.from(clusters[index]!, 'base64')).toString())
    const names = getPodShortNames(createViewState(cluster, chapter.frames[index]))
    expect(list(cluster, 'pods').map(({ metadata }) => metadata.uid)).toEqual(Object.keys(state.pods))
    for (const [id, { name }] of Object.entries(state.pods)) expect(names.get(played.labels[id]!.label)).toBe(name)
    expect(chapter.frames[index]!.terminal).toContain('pod.yaml')
  })
})

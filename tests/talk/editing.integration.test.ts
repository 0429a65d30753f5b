import { spawnSync } from 'node:child_process'
/** The edits in docs/contributing/editing-the-talk.md, made in a copy of the repository. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { readPdf } from '../../src/build/pdf/read-pdf.ts'
import { findTalkCaptions } from '../../src/slidev/node/borrow-captions.ts'
import { readSlides } from '../../src/slidev/node/restore-deck.ts'
import { createClone, readText } from '../compat/upgraded-clone.ts'

const ARTICLE = 'talk/article/introducing-kubernetes-architecture.en.md'
const CAPTION = findTalkCaptions('EtcdKeys', {}, 'en')![0]!

function openClone() {
  const clone = createClone()
  const edit = (file: string, from: string, to: string) => {
    expect(readText(clone, file)).toContain(from)
    writeFileSync(join(clone, file), readText(clone, file).replace(from, to))
  }
  const podium = (...args: string[]) =>
    spawnSync(process.execPath, ['src/cli/podium.ts', ...args], { cwd: clone, encoding: 'utf8' })
  const exportSlides = async (ids: string[]) => {
    const slides = await readSlides(join(clone, 'slides.md'))
    const range = ids.map(id => slides.findIndex(({ frontmatter }) => frontmatter.routeAlias === id) + 1).join(',')
    const { status, stderr } = podium('export', '--lang', 'en', '--with-clicks', '--range', range, '-o', 'dist')
    expect(status, stderr).toBe(0)
    const [file] = readdirSync(join(clone, 'dist'))
    const { pages } = await readPdf(readFileSync(join(clone, 'dist', file!)))
    return { stderr, text: pages.join(' ').replace(/\s+/g, ' ') }
  }
  return { clone, edit, podium, exportSlides }
}

it('shows each of the six edits on its slide', { timeout: 600_000 }, async () => {
  const { clone, edit, exportSlides } = openClone()
  /** A slide's duration, its end and the talk's end, in whole minutes. */
  const readTiming = async () => {
    const slides = await readSlides(join(clone, 'slides.md'))
    const { note } = slides.find(({ content }) => content.includes('<FourWords'))!
    return /^(\d+) min, until (\d+):\d+ of (\d+):/.exec(note!)!.slice(1).map(Number)
  }
  const timing = await readTiming()

  edit(ARTICLE, 'etcd: where is B stored?', 'Where does B live?')
  edit(ARTICLE, CAPTION, 'One object, one key.')
  edit('talk/locales/en.yaml', 'A single watch on etcd feeds', 'Just one watch feeds')
  edit('talk/diagrams/macro-architecture.en.mmd', 'kubectl:::kubectl', 'kubectl["your CI"]:::kubectl')
  edit('talk/diagrams/macro-architecture.en.mmd', 'rules --> pods', 'rules --> pods\n  dns(CoreDNS) --> kube-apiserver')
  edit('snippets/nodes.yaml', 'name: node-4, cpu: 4, memory: 16Gi', 'name: big-1, cpu: 16, memory: 64Gi')
  edit('snippets/web.yaml', 'cpu: "2"', 'cpu: "3"')
  edit('deck.config.ts', "illustration('FourWords', 3), minutes: 1 ", "illustration('FourWords', 3), minutes: 3 ")

  const ids = ['two-doors', 'the-thread', 'map-etcd', 'etcd-watch', 'which-node', 'scheduler-decision']
  const { text, stderr } = await exportSlides(ids)
  for (const words of [
    'Where does B live?',
    'One object, one key.',
    'Just one watch feeds',
    'your CI',
    'CoreDNS',
    'allocatable: 16',
    'big-1 wins',
    'cpu: "3"',
    'B requests 3 CPUs',
    'It requests 3 CPUs',
  ])
    expect(text).toContain(words)
  expect(stderr).toMatch(/macro-architecture\.en\.mmd:\d+: note: %% rows omits dns/)
  expect(stderr).toContain('the scheduler now picks big-1, but the story continues on node-2')
  expect(await readTiming()).toEqual(timing.map(minutes => minutes + 2))
})

it.each([
  [['talk/locales/en.yaml', 'talk/locales/glossary.yaml', 'talk/tasks.yaml']],
  [['talk/locales/presenter.yaml']],
])('names the line of an unquoted colon in %s', files => {
  const { clone, podium } = openClone()
  for (const file of files) writeFileSync(join(clone, file), `# Edited\nhint: Note: this\n${readText(clone, file)}`)

  const { status, stderr } = podium('check', '--lang', 'en')
  for (const file of files) expect(stderr).toContain(`${file}:2: error: invalid YAML: `)
  expect(status).toBe(1)
})

it('uses slides.md as its owner wrote it, until "npm run deck" backs it up', { timeout: 600_000 }, async () => {
  const { clone, edit, podium, exportSlides } = openClone()
  const generated = readText(clone, 'slides.md')
  edit('slides.md', '# Four words you’ll need', '# Vocabulary')
  const nodes = "[{ name: 'small', cpu: 4, memory: '8Gi' }, { name: 'large', cpu: 32, memory: '64Gi' }]"
  const edited = `${readText(clone, 'slides.md')}
---
layout: picture
routeAlias: own-nodes-slide
---

# My nodes

::picture::

<SchedulerDecision :nodes="${nodes}" />

---
layout: picture
routeAlias: borrowed
---

# Again

::picture::

<EtcdKeys att="1" />
`
  writeFileSync(join(clone, 'slides.md'), edited)

  const { text, stderr } = await exportSlides(['four-words', 'own-nodes-slide', 'borrowed'])
  expect(text).toContain('Vocabulary')
  expect(text).toContain('large wins')
  expect(text).toContain(CAPTION)
  expect(stderr).toContain('slides.md: edited by hand')
  expect(stderr).toMatch(/slides\.md:\d+: warning: <EtcdKeys> has no prop "att"/)
  expect(readText(clone, 'slides.md')).toBe(edited)
  expect(existsSync(join(clone, 'slides.backup.md'))).toBe(false)

  expect(podium('deck', '--lang', 'en').stderr).toContain('a copy is kept as slides.backup.md')
  expect(readText(clone, 'slides.backup.md')).toBe(edited)
  expect(readText(clone, 'slides.md')).toBe(generated)
})

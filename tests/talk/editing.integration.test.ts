// @module-tag full
/** The edits in docs/contributing/editing-the-talk.md, made in a copy of the repository. */
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { createClone, readText, removeScenes } from './create-clone.ts'

const ARTICLE = 'talk/article/introducing-kubernetes-architecture.en.md'
const CAPTION = findTalkCaptions('EtcdKeys', { view: 'members' }, 'en')![0]!
const RE_SCENE_TAG = /^<Scene .*\/>$/gm

function openClone() {
  const clone = createClone()
  const edit = (file: string, from: string, to: string) => {
    expect(readText(clone, file)).toContain(from)
    writeFileSync(join(clone, file), readText(clone, file).replace(from, to))
  }
  const podium = (...args: string[]) =>
    spawnSync(process.execPath, ['packages/cli/src/podium.ts', ...args], { cwd: clone, encoding: 'utf8' })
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
  const { clone, edit, podium, exportSlides } = openClone()
  removeScenes(clone)
  expect(podium('deck', '--lang', 'en').status).toBe(0)

  /** A slide's duration in minutes, and the talk's in seconds. */
  const readTiming = async () => {
    const slides = await readSlides(join(clone, 'slides.md'))
    const { note, frontmatter } = slides.find(({ content }) => content.includes('<FourWords'))!
    const [, minutes, seconds] = /^.* of (\d+):(\d+)/.exec(note!)!
    return { slide: frontmatter.minutes as number, talk: Number(minutes) * 60 + Number(seconds) }
  }
  const timing = await readTiming()

  edit(ARTICLE, 'etcd: where is B stored?', 'Where does B live?')
  edit(ARTICLE, CAPTION, 'One object, one key.')
  edit('talk/locales/en.yaml', 'Instead, each asks once', 'Instead, each makes a single call')
  edit('talk/diagrams/traffic-paths.en.mmd', '[you<br/>', '[your CI<br/>')
  edit('talk/diagrams/traffic-paths.en.mmd', 'visit@--> rules', 'visit@--> rules\n  dns(CoreDNS) --> kube-apiserver')
  edit('snippets/nodes.yaml', 'name: node-4, cpu: 4, memory: 16Gi', 'name: big-1, cpu: 16, memory: 64Gi')
  edit('snippets/web.yaml', 'cpu: "2"', 'cpu: "3"')
  edit('snippets/web.yaml', 'image: nginx', 'image: nginx:1.27')
  edit(ARTICLE, 'draft = false', 'draft = false\nauthor = "Ada Lovelace"')
  const minutes = timing.slide + 2
  edit(
    'deck.config.ts',
    "...steppedIllustration('FourWords')",
    `...steppedIllustration('FourWords'), minutes: ${minutes}`,
  )

  const ids = ['cover', 'two-doors', 'the-thread', 'map-etcd', 'etcd-watch', 'which-node', 'scheduler-decision']
  const { text, stderr } = await exportSlides(ids)
  for (const words of [
    'Ada Lovelace',
    'nginx:1.27',
    'Where does B live?',
    'One object, one key.',
    'each makes a single call',
    'your CI',
    'CoreDNS',
    'allocatable: 16',
    'big-1 wins',
    'cpu: "3"',
    '3 CPUs B A taint',
    'It requests 3 CPUs',
  ])
    expect(text).toContain(words)
  expect(stderr).toMatch(/traffic-paths\.en\.mmd:\d+: note: %% rows omits dns/)
  expect(stderr).toContain('the scheduler now picks big-1, but the story continues on node-2')
  expect(await readTiming()).toEqual({ slide: minutes, talk: timing.talk + 120 })
})

it('names the shown slides that contradict an edited manifest', { timeout: 600_000 }, () => {
  const { clone, edit, podium } = openClone()
  const listNotices = (stderr: string) => stderr.split('\n').filter(line => line.startsWith('snippets/'))
  edit('snippets/web.yaml', 'cpu: "2"', 'cpu: "3"')
  edit(ARTICLE, '{#cncf}', '{#cncf}\n\n<!-- slide: hide -->')
  edit(ARTICLE, '{#twelve-pods}', '{#twelve-pods}\n\n<!-- slide: hide -->')

  const { stderr } = podium('deck', '--lang', 'en')
  const [notice, ...others] = listNotices(stderr)
  expect(stderr).not.toContain('warning')
  expect(others).toEqual([])
  expect(notice).toMatch(
    /^snippets\/web\.yaml: note: cpu changed from 2 to 3, .*\d \(map-scheduler\).*\d \(node-lost\)/,
  )
  expect(notice).not.toMatch(/twelve-pods|etcd-raft/)

  writeFileSync(join(clone, 'mine.md'), '---\nextends: kubernetes\nlang: fr\nhide: [node-lost]\n---\n')
  const adapted = podium('check', 'mine.md', '--strict')
  expect(adapted.status, adapted.stderr).toBe(0)
  expect(listNotices(adapted.stderr)).toEqual([expect.stringContaining('(map-scheduler)')])
  expect(adapted.stderr).not.toContain('(node-lost)')
})

it.each([
  [['talk/locales/en.yaml', 'talk/locales/glossary.yaml', 'talk/tasks.yaml']],
  [['talk/locales/presenter.yaml']],
])('names the line of an unquoted colon in %s', files => {
  const { clone, podium } = openClone()
  removeScenes(clone)
  for (const file of files) writeFileSync(join(clone, file), `# Edited\nhint: Note: this\n${readText(clone, file)}`)

  const { status, stderr } = podium('check', '--lang', 'en')
  for (const file of files) expect(stderr).toContain(`${file}:2: error: invalid YAML: `)
  expect(status).toBe(1)
})

it(
  'uses the edited text, tags and Mermaid blocks of slides.md, until "npm run deck" backs it up',
  { timeout: 600_000 },
  async () => {
    const { clone, edit, podium, exportSlides } = openClone()
    const generated = readText(clone, 'slides.md')
    edit('slides.md', '# Four words you’ll need', '# Vocabulary')
    edit('slides.md', 'balancer[load balancer]', 'balancer[HAProxy]')
    edit('slides.md', '  %% captions\n  %% step api-1', '  %% Ask Canary about this\n$&')
    edit(
      'slides.md',
      '  visitors[visitors]:::user visit@--> rules\n',
      '$&  dns(CoreDNS) --> kube-apiserver\n  %% step dnss\n',
    )
    const nodes = "[{ name: 'small', cpu: 4, memory: '8Gi' }, { name: 'large', cpu: 32, memory: '64Gi' }]"
    const edited = `${readText(clone, 'slides.md').replace(RE_SCENE_TAG, '')}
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

<EtcdKeys att="1" view="members" />

---
routeAlias: scaled
---

\`\`\`mermaid {scale: 0.8}
graph LR
  %% Canary
  Seed --> Tree
\`\`\`
`.replaceAll('\n', '\r\n')
    writeFileSync(join(clone, 'slides.md'), edited)

    const { text, stderr } = await exportSlides([
      'four-words',
      'two-doors',
      'three-machines',
      'own-nodes-slide',
      'borrowed',
      'scaled',
    ])
    expect(text).toContain('Vocabulary')
    expect(text).toContain('large wins')
    expect(text).toContain(CAPTION)

    // One page before the first click, and one for each step.
    expect(text.match(/CoreDNS/g)).toHaveLength(3)
    expect(text.match(/HAProxy/g)).toHaveLength(5)
    expect(text).toContain(findTalkCaptions('Diagram', { name: 'own-nodes' }, 'en')!.at(-1))
    expect(text).toContain('Seed')

    const line = edited.split('\r\n').indexOf('  %% step dnss') + 1
    expect(stderr).toContain(`slides.md:${line}: note: this line is read as a comment`)
    expect(stderr).toMatch(/slides\.md:\d+: note: %% rows omits dns/)
    expect(stderr).not.toContain('edited by hand')
    expect(stderr).toMatch(/slides\.md:\d+: warning: <EtcdKeys> has no prop "att"/)
    expect(readText(clone, 'slides.md')).toBe(edited)
    expect(existsSync(join(clone, 'slides.backup.md'))).toBe(false)

    expect(podium('deck', '--lang', 'en').stderr).toContain('a copy is kept as slides.backup.md')
    expect(readText(clone, 'slides.backup.md')).toBe(edited)
    expect(readText(clone, 'slides.md')).toBe(generated)
  },
)

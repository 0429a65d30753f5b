import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import { createProject, PODIUM_CLI, readProject, runPodium } from '../run-podium.ts'
import { createAnswer, createEdits, fence, FILES, HEADER, SLIDE, WRONG_SLIDE } from './answers.ts'

const ARGS = [PODIUM_CLI, 'outline', 'builds.md', '--with']

/** Records each call, and fails when it has no more answers. */
const STAND_IN = `
const fs = require('node:fs')
const round = fs.readdirSync(__dirname).filter(name => name.startsWith('prompt-')).length
fs.writeFileSync(__dirname + '/prompt-' + round, fs.readFileSync(0))
fs.writeFileSync(__dirname + '/listing', fs.readdirSync('.').join())
fs.writeFileSync(__dirname + '/variable', String(process.env.CLAUDE_CODE_DISABLE_ATTACHMENTS))
const answer = require('./answers.json')[round]
console.error('quota\\nexceeded')
if (answer === undefined) process.exit(3)
console.log(answer)`

/** Its child ignores SIGTERM, and listens for as long as it lives. */
const STUCK_STAND_IN = `
if (!process.send) return require('node:child_process').fork(__filename)
process.on('SIGTERM', () => {})
const server = require('node:net').createServer().listen(0, '127.0.0.1', () =>
  require('node:fs').writeFileSync(__dirname + '/port', String(server.address().port)))`

function runWith(answers: string[], files: Record<string, string> = {}, args = ['node model.cjs']) {
  const folder = createProject({ ...FILES, 'model.cjs': STAND_IN, 'answers.json': JSON.stringify(answers), ...files })
  const result = spawnSync(process.execPath, [...ARGS, ...args], { cwd: folder, encoding: 'utf8' })
  return { ...result, folder, files: readProject(folder), lastLine: result.stderr.trim().split('\n').at(-1) }
}

it('sends the public text from an empty folder, and saves an outline that passes the check', () => {
  const article = `![](https://example.org/a.png)\n\n## Measurements`
  const { status, stdout, stderr, files, folder } = runWith([`\x1B[32m${createAnswer()}\x1B[0m`], {
    'builds.md': FILES['builds.md'].replace('## Measurements', article),
  })

  expect(status).toBe(0)
  expect(stderr).toMatch(
    /can't use 1 remote image.*builds\.md to: node model\.cjs\n.*at most 3 calls.*Round 1 of 3: 0 problems \(\d+ s\)/s,
  )
  expect(stdout).toMatch(/no slide cites:.* {2}Lessons\n.*Meaning is not checked.*present builds\.outline\.md\n$/s)
  expect(files['prompt-0']).toMatch(/A clean build took.*<!-- end of outline -->\n$/s)
  expect(files['prompt-0']).not.toMatch(/bonus|hidden\.svg|Kubernetes|If you can/)
  expect(files.listing).toBe('')
  expect(files.variable).toBe('1')
  expect(runPodium('check builds.outline.md --strict', folder).status).toBe(0)
})

it('points out what a repair only declares', () => {
  const repair = `${WRONG_SLIDE}\n<!-- adds: 5 minutes -->\n\n## Cheaper\n<!-- from: none -->\n\nOnly $3`
  const { stdout, stderr } = runWith([createAnswer(WRONG_SLIDE), createAnswer(`${repair}\n<!-- note: Is it? -->`)])
  expect(stderr).toContain('builds.outline.md:13: warning: a repair exempted 5 minutes')
  expect(stderr).toContain('a repair exempted all of "Cheaper" (from: none)')
  expect(stdout).toMatch(/facts:\n {2}builds\.outline\.md:13: 5 minutes\n.*remarks:\n.*Is it\?\n/s)
})

it("never runs a project's scene, and keeps the first answer if its repair fails", () => {
  const scene = "import 'podium-slides/scene'\nconsole.error('CANARY')\nexport default {}"
  const { status, stderr, files } = runWith([createAnswer(`${WRONG_SLIDE}\n\n<!-- slide: scene etcd-watch -->`)], {
    'scenes/etcd-watch.ts': scene,
  })
  expect(status).toBe(0)
  expect(stderr).toMatch(/earlier answer is kept.*removed "<!-- slide: scene.*builds\.outline\.md:13: warning/s)
  expect(stderr).not.toContain('CANARY')
  expect(files['builds.outline.md']).toMatch(/<!-- unverified: 5 minutes -->\n.*5 minutes\n$/s)
})

it.each([
  { answers: [], error: /exit code 3\. It printed: quota exceeded$/ },
  { answers: [' '], error: /printed no answer/ },
  { answers: ['a'.repeat(2e6)], error: /more than 1 MB/ },
  { answers: [], args: ['./no-such-model'], error: /was not found/ },
  { answers: [], args: ['node -e "setInterval(Date)"', '--timeout', '1'], error: /timed out after 1 s/ },
  { answers: [1, 2, 3].map(() => createAnswer('Sorry')), error: /^\.builds\.answer\.txt:\d+: error: .* no slides/ },
])('fails with the line $error', ({ answers, args, error }) => {
  const { status, lastLine, files } = runWith(answers, {}, args)
  expect({ status, lastLine }).toEqual({ status: 1, lastLine: expect.stringMatching(error) })
  expect(files).not.toHaveProperty(['builds.outline.md'])
})

it('keeps a truncated answer in a new hidden file', () => {
  const cut = `${SLIDE}\n\n\`\`\`js`
  const { lastLine, files } = runWith([cut, cut, cut], { '.builds.answer.txt': 'Mine' })
  expect(lastLine).toMatch(/truncated.* \.builds\.answer-2\.txt$/)
  expect(files).toMatchObject({ '.builds.answer.txt': 'Mine', '.builds.answer-2.txt': `${cut}\n` })
})

it('checks the output before the first call', () => {
  const { lastLine, files } = runWith([createAnswer()], { 'builds.outline.md': 'Mine' })
  expect(lastLine).toContain('already exists')
  expect(files).not.toHaveProperty('prompt-0')
})

it.each([`The key is ghp_${'aB3dE6gH9'.repeat(4)}`, '<!-- slide: hdie -->', '<!-- silde: hide -->'])(
  'sends no article with %s',
  leak => {
    const article = { 'builds.md': FILES['builds.md'].replace('## Outlook', `## Outlook\n\n${leak}`) }
    const { status, stderr, files, folder } = runWith([createAnswer()], article)
    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringMatching(/^builds\.md:\d+: error: /) })
    expect(files).not.toHaveProperty('prompt-0')
    expect(runPodium('outline builds.md --prompt', folder)).toMatchObject({ status: 1, stdout: '' })
    expect(runPodium('outline builds.md', folder).status).toBe(1)
    expect(readProject(folder)).not.toHaveProperty(['builds.outline.md'])
    expect(runWith([createAnswer()], article, ['node model.cjs', '--allow-leaks']).status).toBe(0)
  },
)

it("stops the command's children on Ctrl-C", async () => {
  const folder = createProject({ ...FILES, 'model.cjs': STUCK_STAND_IN })
  const podium = spawn(process.execPath, [...ARGS, 'node model.cjs'], { cwd: folder })
  await expect.poll(() => readProject(folder).port, { timeout: 60_000 }).toBeTruthy()
  const socket = connect(Number(readProject(folder).port), '127.0.0.1').resume()
  await once(socket, 'connect')

  podium.kill('SIGINT')
  const [[code]] = await Promise.all([once(podium, 'exit'), once(socket, 'close')])
  expect(code).toBe(130)
})

it("plays the prompt's animations, and sends back their errors and captions", { tags: 'full' }, () => {
  const article = { 'builds.md': FILES['builds.md'].replace('Faster builds', 'Builds on Kubernetes') }
  const { stdout: prompt } = runPodium('outline builds.md --prompt', createProject({ ...FILES, ...article }))
  const examples = prompt.match(/^<!-- slide: scene .*|^```scene[^`]*```/gm)!
  const slides = examples.map(example => `## It runs\n<!-- from: "A clean build took" -->\n\n${example}`).join('\n\n')

  const answers = [slides.replace('delete pod B', 'delete pod gone'), `${slides}\n\n${WRONG_SLIDE}`, slides]
  const { stderr, files } = runWith(
    answers.map(text => createAnswer(text)),
    article,
  )
  expect(examples).toHaveLength(3)
  expect(files['prompt-1']).toMatch(/- Slide \d+, "kubectl delete pod gone": scene: /)
  expect(files['prompt-2']!.match(/^"It runs"\n- \S/gm)).toHaveLength(3)
  expect(stderr).toContain('Round 3 of 3: 0 problems')
  expect(files['prompt-2']).toContain('- Pod api is Pending. It requests 1\u00A0CPU and has no node.\n')
})

describe('revising an outline', () => {
  const outline = `\uFEFF---\nsource: builds.md\n---\n\n${SLIDE}\n<!-- note: ZQ -->\n\n${SLIDE.replace('got', 'are')}\n`
  const shorter = createEdits('keep 2', 'drop 3')

  function revise(answers: string[], files = {}, args = ['--with', 'node model.cjs']) {
    const model = { 'model.cjs': STAND_IN, 'answers.json': JSON.stringify(answers) }
    const folder = createProject({ ...FILES, ...model, 'builds.outline.md': outline, ...files })
    const command = [PODIUM_CLI, 'outline', 'builds.outline.md', '--ask', '--shorter', ...args]
    return { ...spawnSync(process.execPath, command, { cwd: folder, encoding: 'utf8' }), files: readProject(folder) }
  }

  it('replaces it after a backup, and lists the slides', () => {
    const { stdout, files } = revise([shorter], { '.builds.backup-1.txt': 'Mine' })
    expect(files['prompt-0']).toContain('<request>\n--shorter\n')
    expect(files).toMatchObject({ '.builds.backup-1.txt': 'Mine', '.builds.backup-2.txt': outline })
    expect(files['builds.outline.md']).toBe(outline.slice(0, outline.lastIndexOf('## ')))
    expect(stdout).toMatch(/\.builds\.backup-2\.txt\n.* 2 {2}kept +Builds got faster\n +removed +Builds are faster\n/s)
  })

  it("corrects a shared part, and leaves the author's file and its unused parts alone", () => {
    const createSvg = (content: string) => `<svg viewBox="0 0 868 330">${content}</svg>`
    const createPart = (id: string, text: string) => `<text id="${id}" class="focus" x="400" y="99">${text}</text>`
    const unused = `<!-- ZQ -->${createPart('sun', 'ZQ')}`
    const own = {
      'art/parts.drawing.svg': createSvg(createPart('moon', 'Moon') + unused),
      'art/sky.drawing.svg': createSvg('<use href="parts.drawing.svg#moon"/>'),
      'builds.outline.md': `${HEADER}## Sky\n<!-- from: none -->\n\n![Sky](art/sky.drawing.svg)\n`,
    }
    const answer = createEdits('keep 2', fence('svg [art/parts.drawing[.]svg]', createSvg(createPart('moon', 'Luna'))))
    const { stdout, files } = revise([answer], own)

    expect(stdout).toContain('2  changed  Sky')
    expect(files['prompt-0']).toContain(createPart('moon', 'Moon'))
    expect(files['prompt-0']).not.toContain('ZQ')
    expect(files['builds.outline.md']).toContain(createPart('moon', 'Luna') + unused)
    expect(files['art/parts.drawing.svg']).toBe(own['art/parts.drawing.svg'])
  })

  it('leaves a file that was saved meanwhile', () => {
    const model = `${STAND_IN}\nfs.appendFileSync(__dirname + '/builds.outline.md', 'Mine')`
    const { status, stderr, files } = revise([shorter], { 'model.cjs': model })
    expect({ status, outline: files['builds.outline.md'] }).toEqual({ status: 1, outline: `${outline}Mine` })
    expect(stderr).toContain('.builds.result-1.txt')
    expect(files['.builds.result-1.txt']).not.toContain('are faster')
  })

  it('rescues the best answer on Ctrl-C', () => {
    const model = `${STAND_IN}\nif (round > 0) process.kill(process.ppid, 'SIGINT'), setInterval(Date)`
    const answers = [createEdits('replace 2', WRONG_SLIDE, 'keep 3'), '']
    const { status, stderr, files } = revise(answers, { 'model.cjs': model }, ['--with', 'exec node model.cjs'])
    expect({ status, outline: files['builds.outline.md'] }).toEqual({ status: 130, outline })
    expect(stderr).toContain('.builds.result-1.txt')
    expect(files['.builds.result-1.txt']).toContain(WRONG_SLIDE.replace('-->', '-->\n<!-- unverified: 5 minutes -->'))
  })

  it('sends nothing if it may leak', () => {
    const { stderr, files } = revise([shorter], { 'builds.outline.md': `${outline}\n<!-- slide: hdie -->\n` })
    expect(stderr).toMatch(/^builds\.outline\.md:\d+: error: /m)
    expect(files).not.toHaveProperty('prompt-0')
  })

  it('sends nothing if a private comment keeps it from adding the scripts that you ask for', () => {
    const folder = createProject({ ...FILES, 'builds.outline.md': `${HEADER}${SLIDE}\n<!-- script: ZQ -->\n` })
    const { status, stderr } = runPodium('outline builds.outline.md --with missing --ask Scripts', folder)
    expect({ status, stderr }).toEqual({
      status: 1,
      stderr: expect.stringMatching(/^builds\.outline\.md:9: error: Podium can't add scripts.*\n$/),
    })
  })

  it('prints a prompt for a new file', () => {
    const { stdout, stderr } = revise([], {}, ['--prompt'])
    expect(stdout).toMatch(/slide 3 -->\n## Builds are faster.*builds-2\.outline\.md/s)
    expect(stdout).not.toContain('ZQ')
    expect(stderr).toContain('will lack the private parts')
  })
})

it('lists the slides that are credited as redrawn, and guesses no others', () => {
  const points = Array.from({ length: 12 }, (_, index) => `${index * 70},${20 + index ** 2}`).join(' ')
  const chart = fence(
    'svg [a.drawing.svg]',
    `<svg viewBox="0 0 868 330"><polyline class="line" points="${points}"/></svg>`,
  )
  const slide = `${SLIDE}\n\n![](a.drawing.svg)`
  const credited = `${slide.replace('got', 'are')}\n\n<!-- slide: credit Redrawn -->`

  const { stdout, stderr } = runWith([createAnswer([slide, credited, chart].join('\n\n'))])
  expect(stderr).toContain('Round 1 of 3: 0 problems')
  expect(stdout).toMatch(/Redrawn charts.*\n +3 +Builds are faster\n\n/)
})

describe('--rounds', () => {
  const ATTACH = ['node model.cjs', '--attach', '{}']

  it.each([
    [['node model.cjs', '--rounds', '0'], '--rounds needs images'],
    [[...ATTACH, '--rounds', '6'], 'from 0 to 5'],
    [[...ATTACH, '--rounds', '1.5'], 'from 0 to 5'],
  ])('rejects %j', (args, message) => {
    const { status, stderr, files } = runWith([createAnswer()], {}, args)
    expect({ status, lines: stderr.trim().split('\n') }).toEqual({
      status: 1,
      lines: [expect.stringContaining(message)],
    })
    expect(files).not.toHaveProperty('prompt-0')
  })

  it("can't be 0 if the picture round is the only one", () => {
    const folder = createProject({ ...FILES, 'builds.outline.md': `${HEADER}${SLIDE}\n` })
    const { stderr } = runPodium('outline builds.outline.md --with missing --attach {} --rounds 0', folder)
    expect(stderr).toMatch(/^error: --rounds 0 leaves nothing to do.*\n$/)
  })
})

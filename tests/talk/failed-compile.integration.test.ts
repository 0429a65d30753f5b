import { spawnSync } from 'node:child_process'
import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { createClone, readText, runNode } from './create-clone.ts'

const ARTICLE = 'talk/article/short.md'
const TEXT = '# Short\n\n## Watch {#watch}\n\nA watch stays open.\n\n## Words {#words}\n\nThere are four words.\n'

/** Every test starts with the same deck, so only the first one compiles it. */
let initialDeck: string | undefined

/** A clone whose talk has two sections, and an article that has changed since `slides.md` was written. */
function createShortTalk() {
  const clone = createClone()
  const write = (file: string, text: string) => writeFileSync(join(clone, file), text)
  const run = (...args: string[]) =>
    spawnSync(process.execPath, ['packages/cli/src/podium.ts', ...args], { cwd: clone, encoding: 'utf8' })
  const configure = (slides: object) => {
    const decks = [{ article: ARTICLE, language: 'en', output: 'slides.md', slides }]
    write('deck.config.ts', `export default ${JSON.stringify({ decks })}`)
  }

  write(ARTICLE, TEXT)
  configure({ watch: { component: 'EtcdWatch' } })
  if (initialDeck === undefined) {
    expect(run('deck')).toMatchObject({ status: 0 })
    initialDeck = readText(clone, 'slides.md')
  }

  write('slides.md', initialDeck)
  write(ARTICLE, TEXT.replace('four', 'five'))
  return { clone, write, run, configure }
}

it('leaves slides.md as it is, whatever the compilation fails on', { timeout: 600_000 }, () => {
  const { clone, write, run, configure } = createShortTalk()

  function expectFailure(args: string[], message: string): void {
    const deck = readText(clone, 'slides.md')
    const { status, stderr } = run(...args)
    expect(stderr).toContain(message)
    expect(status).toBe(1)
    expect(readText(clone, 'slides.md')).toBe(deck)
  }

  write(
    'talk/locales/en.yaml',
    readText(clone, 'talk/locales/en.yaml').replace(
      'scheduler writes {node} on {pod}’s card',
      'scheduler writes {node} on {pdo}’s card',
    ),
  )
  expectFailure(['deck'], 'scenes.etcd-watch.captions.bound is not a valid ICU message')

  write('slides.md', readText(clone, 'slides.md').replace('# Watch', '# Mine'))
  configure({ watch: { component: 'Missing' } })
  expectFailure(['deck'], 'watch: unknown component Missing (slides.md is unchanged)')

  write(ARTICLE, TEXT.replace('A watch stays open.', ''))
  expectFailure(['deck'], 'unknown component Missing')

  configure({})
  appendFileSync(join(clone, ARTICLE), '\n![A plot](missing.png)\n')
  expectFailure(['deck', '--strict'], 'missing.png')
  expectFailure(['build', '--strict'], 'missing.png')

  write(ARTICLE, `${TEXT}\n## More\n\n<!-- slide: scene pod-starts -->\n`)
  expect(run('deck').status).toBe(0)
  write(ARTICLE, `${TEXT}\n## More\n\n<!-- slide: scene missing -->\n`)
  expectFailure(['deck'], 'unknown scene "missing"')
})

it('needs no illustration for a hidden section', { timeout: 600_000 }, () => {
  const { clone, write, run, configure } = createShortTalk()
  configure({ watch: { component: 'Missing' } })
  write(ARTICLE, TEXT.replace('{#watch}', '$&\n\n<!-- slide: hide -->'))

  expect(run('deck').status).toBe(0)
  expect(readText(clone, 'slides.md')).not.toContain('A watch stays open')
})

it('only warns about an illustration that slides.md never had', { timeout: 600_000 }, () => {
  const { clone, run, configure } = createShortTalk()
  configure({ watch: { component: 'EtcdWatch' }, words: { component: 'Missing' } })

  expect(run('deck')).toMatchObject({ status: 0, stderr: expect.stringContaining('unknown component Missing') })
  expect(readText(clone, 'slides.md')).toMatch(/<EtcdWatch[\s\S]*five words/)
})

/** Compiles as `present` does, then again after the article has stopped needing the illustration. */
const PRESENT = `import { readFileSync, writeFileSync } from 'node:fs'
import { loadProject, selectDecks } from './packages/cli/src/deck/project-config.ts'
import { createProjectCompiler } from './packages/cli/src/project-compiler.ts'

const project = await loadProject()
const [deck] = selectDecks(project)
const { compile, getFallback } = createProjectCompiler(project, deck, { outDir: process.cwd() })

const warnings = await compile([], () => {})
const [served, saved] = [getFallback(), 'slides.md'].map(file => readFileSync(file, 'utf8'))

writeFileSync(deck.path, '# Short\\n\\n## Words {#words}\\n\\nThere are six words.\\n')
await compile([deck.path], () => {})
console.log(JSON.stringify({ warnings, served, saved }))
process.exit()`

it(
  'presents the article and the hand edits from another file while slides.md would lose an illustration',
  { timeout: 600_000 },
  () => {
    const { clone, write, configure } = createShortTalk()
    const edited = readText(clone, 'slides.md').replace('title: Short', 'title: Mine')
    write('slides.md', edited)
    configure({ watch: { component: 'Missing' } })
    write('present.js', PRESENT)

    const { warnings, served, saved } = JSON.parse(
      runNode(clone, '--import', './scripts/typescript.js', 'present.js').stdout,
    )
    expect(warnings.join('\n')).toContain('slides.md: unchanged, because it would lose an illustration')
    expect(saved).toBe(edited)
    expect(served).toMatch(/title: Mine[\s\S]*five words/)

    expect(readText(clone, 'slides.md')).toContain('six words')
    expect(readText(clone, 'slides.fallback.md')).toBe(readText(clone, 'slides.md'))
  },
)

it('stops at a possible leak on every run, and presents the other slides', { timeout: 600_000 }, () => {
  const { clone, write, run } = createShortTalk()
  write('slides.md', readText(clone, 'slides.md').replace('# Watch', '# Mine').replace('# Words', '# Our layoffs'))
  const edited = readText(clone, 'slides.md')

  const program = `
    import { loadProject, selectDecks } from './packages/cli/src/deck/project-config.ts'
    import { createProjectCompiler } from './packages/cli/src/project-compiler.ts'
    const project = await loadProject()
    const { compile, getFallback } = createProjectCompiler(project, selectDecks(project)[0], { outDir: project.root })
    await compile([], () => {}).catch(error => console.error(error.message))
    console.log(getFallback())
  `
  function present(): string {
    write('present.ts', program)
    const { stdout, stderr } = runNode(clone, 'present.ts')
    expect(stderr).toContain(': error: ')
    return readText(stdout.trim())
  }

  write(ARTICLE, `${TEXT}\n<!-- mention the layoffs -->\n`)
  for (const command of ['build', 'check'])
    expect(run(command)).toMatchObject({ status: 1, stderr: expect.stringMatching(/^slides\.md:\d+: error: /m) })
  expect(present()).toSatisfy((text: string) => text.includes('# Mine') && !text.includes('layoffs'))

  write(ARTICLE, TEXT.replace('There are', '<!-- slide: hdie -->\n\nThere are'))
  expect(run('deck')).toMatchObject({ status: 1 })
  expect(present()).not.toMatch(/layoffs|four words/)
  expect(readText(clone, 'slides.md')).toBe(edited)

  write('slides.md', edited.replace('# Mine', '# Watch').replace('routeAlias: watch', '$&\nhide: true'))
  const { slides } = parseSync(present(), 'slides.md')
  expect(slides.filter(({ frontmatter }) => frontmatter.hide).map(({ title }) => title)).toEqual(['Watch'])
})

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'

const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata: { name: db }\nstringData: { password: ZQ }\n'
const createSvg = (content: string) => `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 300">${content}</svg>`

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'podium-files-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

/** Compiles the first file. */
function compileFiles(files: Record<string, string>) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return compileArticle(join(folder, Object.keys(files)[0]!), { outDir: join(folder, 'out') })
}

function readImages() {
  const images = join(folder, 'out/images')
  return readdirSync(images)
    .map(name => readFileSync(join(images, name), 'utf8'))
    .join('')
}

it.each([
  ['a download', '---\ndownloads: [FILE]\n---\n\n## A\n\nGet [the file](FILE).'],
  ['a custom slide', '## A\n\nText.\n\n<!-- slide: file b.slide.md -->'],
])('stops if %s publishes a Secret, unless it is named as an example', async (_, article) => {
  const compileWith = (name: string) =>
    compileFiles({ 'a.md': article.replaceAll('FILE', name), 'b.slide.md': `# B\n\n<<< ./${name}\n`, [name]: SECRET })

  await expect(compileWith('db.yaml')).rejects.toMatchObject({
    problems: [{ severity: 'error', message: expect.stringContaining('its values are public') }],
  })
  expect((await compileWith('db.example.yaml')).warnings).toEqual([])
})

it('judges a file by its real path from the article, and names it in the summary', async () => {
  mkdirSync(join(folder, 'secrets/credentials'), { recursive: true })
  symlinkSync(join(folder, 'secrets/credentials'), join(folder, 'secrets/linked'), 'junction')
  const { entry, warnings, codeSummary } = await compileFiles({
    'secrets/a.md': '## A\n\n```yaml file=app.yaml#L1\n```\n\n```yaml file=linked/db.yaml\n```',
    'secrets/app.yaml': 'replicas: 2\n',
    'secrets/credentials/db.yaml': 'login: ZQ\n',
  })

  expect(readFileSync(entry, 'utf8')).not.toContain('ZQ')
  expect(warnings).toEqual([expect.stringContaining('linked/db.yaml may hold secrets')])
  expect(codeSummary).toEqual([expect.stringMatching(/^Code in .*a\.md: part of app\.yaml$/)])
})

it('cleans an outline’s inline SVG, and names the code files of its article', async () => {
  const svg = createSvg('<rect fill="red" width="9" height="9" onclick="ZQ()"/><script>ZQ()</script>')
  const { codeSummary } = await compileFiles({
    'a.outline.md': `---\nsource: a.md\npublishSource: true\n---\n\n## A\n\n![A pot](p.drawing.svg)\n\n\`\`\`svg [p.drawing.svg]\n${svg}\n\`\`\`\n`,
    'a.md': '## Pots\n\nA pot holds tea.\n\n<<< pot.py',
    'pot.py': 'brew()',
  })

  expect(readImages()).toContain('fill="red"')
  expect(readImages()).not.toContain('ZQ')
  expect(codeSummary).toEqual([expect.stringMatching(/a\.md: pot\.py$/)])
})

it('finds an image beside an included file, unless the article’s folder has it', async () => {
  const { warnings } = await compileFiles({
    'a.md': '![[my parts/one]]',
    'my parts/one.md': '## A\n\n<img src="./a.svg" alt="A">\n\n## B\n\n![B](b.svg)',
    'my parts/a.svg': createSvg('<text>beside</text>'),
    'my parts/b.svg': createSvg('<text>ZQ</text>'),
    'b.svg': createSvg('<text>own</text>'),
  })

  expect(warnings).toEqual([])
  expect(readImages().match(/beside|own|ZQ/g)).toEqual(['beside', 'own'])
})

it('gives a GPU request without a limit only a notice', async () => {
  const containers = [{ name: 't', image: 'nginx', resources: { requests: { 'nvidia.com/gpu': 1 } } }]
  const input = {
    nodes: [{ 'name': 'a', 'cpu': 4, 'memory': '8Gi', 'nvidia.com/gpu': 1 }],
    pod: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'train' }, spec: { containers } },
  }
  const { warnings, notices } = await compileFiles({
    'a.md': `## A\n\n<!-- slide: scene scheduler-decision, input ${JSON.stringify(input)} -->\n\n## B\n\n<!-- slide: file b.slide.md -->`,
    'b.slide.md': `# B\n\n<SchedulerDecision :nodes='${JSON.stringify(input.nodes)}' :pod='${JSON.stringify(input.pod)}' />\n`,
  })

  expect(warnings).toEqual([])
  expect(notices.filter(notice => notice.includes('needs an equal limit'))).toHaveLength(2)
})

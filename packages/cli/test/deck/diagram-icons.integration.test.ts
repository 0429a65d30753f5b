import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { sampleCases } from '../../../compiler/test/sweep.ts'
import { renderArticleDiagrams } from '../../src/deck/render-diagrams.ts'
import { loadArticleDiagrams } from '../../src/reading-view/article-diagrams.ts'
import { createProject } from '../run-podium.ts'

const ARCHITECTURE = 'architecture-beta\nservice pond(zoo:toad)[Pond]'
const FLOWCHART = 'flowchart LR\npond@{ icon: "zoo:frog", label: "Pond" } --> river'

function installPack(project: string, version: string, body: string): void {
  const folder = join(project, 'node_modules/@iconify-json/zoo')
  const set = { prefix: 'zoo', width: 24, height: 24, icons: { frog: { body } }, aliases: { toad: { parent: 'frog' } } }

  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ version }))
  writeFileSync(join(folder, 'icons.json'), JSON.stringify(set))
}

async function render(project: string, source: string) {
  const drawn = await renderArticleDiagrams([{ source, line: 10 }], 'a.md', '/deck/a.md', join(project, 'talks/a.md'))
  const [frame] = (await loadArticleDiagrams(drawn, 'a.md', true)).values()
  return { problems: drawn.problems, ...frame! }
}

it.each(sampleCases([ARCHITECTURE, FLOWCHART]))(
  'draws the icon of %j once its pack is installed, and after an update',
  { tags: 'full' },
  async source => {
    const project = createProject({})
    expect((await render(project, source)).problems).toEqual([
      expect.stringMatching(/^a\.md:11: .*"npm install @iconify-json\/zoo"/),
    ])

    for (const radius of [7, 9]) {
      installPack(project, `1.0.${radius}`, `<circle r="${radius}.5" fill="green"/>`)
      const icon = expect.stringContaining(`r="${radius}.5"`)
      expect(await render(project, source)).toEqual({ problems: [], wide: icon, portrait: icon })
    }
  },
)

it("keeps an icon's own references, and removes its scripts and links to other files", async () => {
  const project = createProject({})
  const body = [
    '<defs><path id="leg" d="M1 2h3.5"/></defs><use href="#leg" x="5"/>',
    '<script>console.log("ZQ")</script><style>.ZQ { fill: red }</style><circle r="2" onclick="ZQ()"/>',
    '<image href="ZQ.png"/><use href="ZQ.svg#a"/><a href="ZQ.html"><rect fill="url(ZQ.svg#a)"/></a>',
  ]
  installPack(project, '1.0.0', body.join(''))
  const { wide } = await render(project, ARCHITECTURE)

  expect(wide).toMatch(/<path d="M1 2h3.5" transform="\s*translate\(5 0\)/)
  expect(wide).not.toContain('ZQ')
})

it('asks to install a damaged pack again', async () => {
  const project = createProject({})
  installPack(project, '1.0.0', '')
  writeFileSync(join(project, 'node_modules/@iconify-json/zoo/icons.json'), '{"pre')

  expect((await render(project, ARCHITECTURE)).problems).toEqual([expect.stringContaining('npm install')])
})

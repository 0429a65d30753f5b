import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { decodeArticle } from '../../../src/parse/decode-article.ts'

const createSource = (fragment: string) => `# Frogs\n\n## Eggs\n\nFrogs lay eggs.\n\n${fragment}\n`

it.each([
  String.raw`![A pond](C:\Users\ZQ\Pictures\shot.png)`,
  String.raw`![](C:\Users\ZQ B\My Pictures (old)\shot.png "Title")`,
  String.raw`![](<C:\Users\ZQ\_shot.png>)`,
  String.raw`![](\\server\ZQ\.shot.png)`,
  String.raw`![C:\Users\ZQ\shot.png](file:///C:/Users/ZQ/shot.png)`,
  String.raw`![](..\ZQ\shot.png)`,
  String.raw`![](C:%5CUsers%5CZQ%5Cshot.png)`,
  String.raw`<img src="C:\Users\ZQ\shot.png">`,
  String.raw`![[C:\Users\ZQ\shot.png]]`,
  '![](/Users/ZQ/Library/Application Support/shot.png)',
  '- See ![](/home/ZQ/shot.png) here.',
  '![][a]\n\n[a]: file:///home/ZQ/shot.png',
])('shows only the file name of the missing image %j', fragment => {
  const options = { file: 'a.md', findImage: () => ({ problem: 'not found' }) }
  const { text, warnings } = compile(createSource(fragment), options)
  expect(warnings.map(({ code }) => code)).toEqual(['image-not-loaded'])
  for (const output of [text, JSON.stringify(buildReadingView(createSource(fragment), options))]) {
    expect(output).toMatch(/shot\\?\.png/)
    expect(output).not.toContain('ZQ')
  }
})

describe('a pasted screenshot', () => {
  const url = `data:image/png;base64,${'AAAA'.repeat(400_000)}`
  const decode = (source: string) => decodeArticle(new TextEncoder().encode(source), 'a.md')

  it.each(['![Shot](URL)', '![][image1]\n\n[image1]: <URL>', '<img src="URL" width="400">'])(
    'counts as an image, not as text: %j',
    fragment => {
      const findImage = (requested: string) => ({ url: requested === url ? 'shot.png' : 'other', width: 8, height: 6 })
      const { text, warnings } = compile(decode(createSource(fragment.replace('URL', url))), {
        file: 'a.md',
        findImage,
      })
      expect(text).toContain('src="shot.png"')
      expect(warnings).toEqual([])
    },
  )

  it('leaves the limit on text in place', () => {
    expect(() => decode(`![](${url})\n\n${'word '.repeat(210_000)}`)).toThrow(/more than 1000000/)
  })

  it('stays as it is in code', () => {
    const code = '<img src="data:image/png;base64,AAAA">'
    expect(compile(createSource(`\`\`\`html\n${code}\n\`\`\``), { file: 'a.md' }).text).toContain(code)
  })
})

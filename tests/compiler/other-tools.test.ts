import { describe, expect, it } from 'vitest'
import { compile } from '../../src/compiler/compile.ts'
import { plainText } from '../../src/compiler/tree.ts'
import { said, text, warned } from './said.ts'

const files = {
  'depth.md': 'It is **two** metres deep.',
  'depth.py': 'def depth():\n    return 2',
  '/docs/depth.mdx': 'Two metres.',
}

describe('what other tools add to Markdown', () => {
  it('pages of Microsoft: files, pictures, films and columns', () => {
    expect(said('[!INCLUDE [depth](depth.md)]', files)).toBe('It is two metres deep.')
    expect(
      text(
        '[!code-python[Depth](depth.py?range=2)]\n\n:::code language="python" source="depth.py" range="1":::',
        files,
      ),
    ).toMatch(/```python\nreturn 2\n```[\s\S]*```python\ndef depth\(\):\n```/)
    expect(text(':::image type="content" source="a.png" alt-text="The pond.":::')).toMatch(
      /<img src="[^"]*a.png" alt="The pond/,
    )
    expect(text('[!VIDEO https://example.org/film]')).toContain('https://example.org/film')
    expect(
      said(
        ':::row:::\n   :::column span="2":::\n      One.\n   :::column-end:::\n   :::column span="":::\n'
        + '      Two.\n   :::column-end:::\n:::row-end:::\n\n:::zone pivot="a"\nThree.\n:::zone-end',
      ),
    ).toBe('One. / Two. / Three.')
  })

  it('courses for LiaScript: when something is shown or said', () => {
    expect(
      said(
        '                    {{0-1}}\n*******************\n\nOne.\n\n'
        + '*******************\n\n                    --{{1}}--\nTwo.',
      ),
    ).toBe('One. Two.')
    expect(text('```md\n    {{1}}\n```')).toContain('{{1}}')
  })

  it('notes of Obsidian: days, paragraphs, fields and tasks', () => {
    expect(said('See [[2026-01-02]], [[Pond^a1b2c3]] and [[#^a1b2c3|this]]. ^by-the-pond')).toBe(
      'See 2026-01-02, Pond and this.',
    )
    expect(said('Depth:: two metres, in std::vector. [rating:: 5]')).toBe(
      'Depth: two metres, in std::vector. [rating: 5]',
    )
    expect(said('- [/] wade\n- [-] dive')).toBe('☐ wade ☒ dive')
  })

  it('pages of Docusaurus that bring in others by a name', () => {
    expect(said('import Depth from \'@site/docs/depth.mdx\'\n\n<Depth />', files)).toBe('Two metres.')
    expect(warned('import Depth from \'./gone.mdx\'\n\n<Depth />')).toEqual([
      '<Depth /> is left out: there is no ./gone.mdx in the article\'s folder or its site that could be read',
    ])
  })

  it('texts for Pandoc: its lists, tables of dashes and what it leaves to LaTeX', () => {
    expect(said('(@) one\n(@b) two\n\n#. three')).toBe('one two three')
    expect(text('| One\n| Two')).toContain('One<br>Two')
    expect(text('$$\nw =\n\\begin{bmatrix}\n1 & 2\n\\end{bmatrix}\n$$')).toContain('\\begin{bmatrix}')
    expect(said('  Depth   Pond\n-------   -----------\n     20   Mill pond, old\n      3   Fish pond\n')).toBe(
      'Depth Pond 20 Mill pond, old 3 Fish pond',
    )
    expect(
      said(
        '\\begin{theorem}[Euclid]\nThere is no last one.\n\\end{theorem}\n\n'
        + '\\pause\n\n\\begin{itemize}\n\\item one\n\\item[b] two\n\\end{itemize}',
      ),
    ).toBe('Euclid There is no last one. / one b two')
  })

  it('posts of Zenn, Qiita and Hexo', () => {
    expect(said(':::message alert\n深い。\n:::\n\n{漢字|かんじ}')).toBe('深い。 漢字（かんじ）')
    expect(text('![池](a.png =250x)')).toMatch(/<img src="[^"]*a.png" alt="池"/)
    expect(text('@[card](https://example.org/pond)')).toContain('https://example.org/pond')
    expect(said('{% label primary @深 %}很{% post_link pond 池塘 %}')).toBe('深很池塘')
  })

  it('pages of MDN: names that lead to other pages', () => {
    expect(
      text(
        'See {{jsxref("Array.map()", "map()")}}, '
        + '{{HTMLElement("b")}} and {{Glossary("TCP", "the protocol")}}.{{deprecated_inline}}',
      ),
    ).toContain('See `map()`, `<b>` and the protocol.')
  })

  it('tabs that are named above them, and words that stand further in than their tags', () => {
    const pond = ['left', 'Pond', 'Two metres.']
    const lake = ['right', 'Lake', 'Nine metres.']
    for (const tabs of [
      '::: tabs\n\n@tab Pond\n\nTwo metres.\n\n@tab:active Lake\n\nNine metres.\n\n:::',
      '{{< tabs items="Pond,Lake" >}}\n{{< tab >}}\nTwo metres.\n'
      + '{{< /tab >}}\n{{< tab >}}\nNine metres.\n{{< /tab >}}\n{{< /tabs >}}',
      '<Tabs items={[\'Pond\', \'Lake\']}>\n  <Tab>\n    Two metres.\n'
      + '  </Tab>\n  <Tab>\n    Nine metres.\n  </Tab>\n</Tabs>',
    ]) {
      expect(
        compile(`## A\n\n${tabs}`, { file: 'a.md' }).slides[1]!.slots.map(({ name, nodes }) => [
          name,
          ...nodes.map(node => plainText(node)),
        ]),
      ).toEqual([pond, lake])
    }
    expect(
      text('<Steps>\n1. Wade:\n\n    <Card>\n      ```sh\n      wade\n        in\n      ```\n    </Card>\n</Steps>'),
    ).toContain('```sh\nwade\n  in\n```')
  })

  it('the language of code in a sentence', () => {
    expect(text('Write `#!python range(9)` or `ls`{.sh}, after `#!/bin/sh`.')).toContain(
      'Write `range(9)` or `ls`, after `#!/bin/sh`.',
    )
  })

  it('and lists whose items have letters', () => {
    expect(text('(a) one\n(b) two')).toContain('(a) one<br>(b) two')
  })
})

import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSectionMarkdown, getSectionText, getSectionWarnings } from '../../helpers/compile-section.ts'

const files = {
  'depth.md': 'It is **two** metres deep.',
  'depth.py': 'def depth():\n    return 2',
  '/docs/depth.mdx': 'Two metres.',
}

describe('markdown dialects', () => {
  it('converts Microsoft Learn includes, images, videos and columns', () => {
    expect(getSectionText('[!INCLUDE [depth](depth.md)]', files)).toBe('It is two metres deep.')
    expect(
      getSectionMarkdown(
        '[!code-python[Depth](depth.py?range=2)]\n\n:::code language="python" source="depth.py" range="1":::',
        files,
      ),
    ).toMatch(/```python\nreturn 2\n```[\s\S]*```python\ndef depth\(\):\n```/)
    expect(getSectionMarkdown(':::image type="content" source="a.png" alt-text="The pond.":::')).toMatch(
      /<img src="[^"]*a.png" alt="The pond/,
    )
    expect(getSectionMarkdown('[!VIDEO https://example.org/film]')).toContain('https://example.org/film')
    expect(
      getSectionText(
        ':::row:::\n   :::column span="2":::\n      One.\n   :::column-end:::\n   :::column span="":::\n' +
          '      Two.\n   :::column-end:::\n:::row-end:::\n\n:::zone pivot="a"\nThree.\n:::zone-end',
      ),
    ).toBe('One. / Two. / Three.')
  })

  it('strips LiaScript effect markers', () => {
    expect(
      getSectionText(
        '                    {{0-1}}\n*******************\n\nOne.\n\n' +
          '*******************\n\n                    --{{1}}--\nTwo.',
      ),
    ).toBe('One. / Two.')
    expect(getSectionMarkdown('```md\n    {{1}}\n```')).toContain('{{1}}')
  })

  it('converts Obsidian daily notes, block IDs, fields and tasks', () => {
    expect(getSectionText('See [[2026-01-02]], [[Pond^a1b2c3]] and [[#^a1b2c3|this]]. ^by-the-pond')).toBe(
      'See 2026-01-02, Pond and this.',
    )
    expect(getSectionText('Depth:: two metres, in std::vector. [rating:: 5]')).toBe(
      'Depth: two metres, in std::vector. [rating: 5]',
    )
    expect(getSectionText('- [/] wade\n- [-] dive')).toBe('☐ wade ☒ dive')
  })

  it('includes pages imported in Docusaurus', () => {
    expect(getSectionText("import Depth from '@site/docs/depth.mdx'\n\n<Depth />", files)).toBe('Two metres.')
    expect(getSectionWarnings("import Depth from './gone.mdx'\n\n<Depth />")).toEqual([
      "<Depth /> is left out: can't read ./gone.mdx in the article's folder or site. Check the path",
    ])
  })

  it('converts Pandoc lists, simple tables and raw LaTeX', () => {
    expect(getSectionText('(@) one\n(@b) two\n\n#. three')).toBe('one two three')
    expect(getSectionMarkdown('| One\n| Two')).toContain('One<br>Two')
    expect(getSectionMarkdown('$$\nw =\n\\begin{bmatrix}\n1 & 2\n\\end{bmatrix}\n$$')).toContain('\\begin{bmatrix}')
    expect(
      getSectionText('  Depth   Pond\n-------   -----------\n     20   Mill pond, old\n      3   Fish pond\n'),
    ).toBe('Depth Pond 20 Mill pond, old 3 Fish pond')
    expect(
      getSectionText(
        '\\begin{theorem}[Euclid]\nThere is no last one.\n\\end{theorem}\n\n' +
          '\\pause\n\n\\begin{itemize}\n\\item one\n\\item[b] two\n\\end{itemize}',
      ),
    ).toBe('Euclid There is no last one. / one b two')
  })

  it('converts Zenn, Qiita and Hexo syntax', () => {
    expect(getSectionText(':::message alert\n深い。\n:::\n\n{漢字|かんじ}')).toBe('深い。 / 漢字（かんじ）')
    expect(getSectionMarkdown('![池](a.png =250x)')).toMatch(/<img src="[^"]*a.png" alt="池"/)
    expect(getSectionMarkdown('@[card](https://example.org/pond)')).toContain('https://example.org/pond')
    expect(getSectionText('{% label primary @深 %}很{% post_link pond 池塘 %}')).toBe('深很池塘')
  })

  it('converts MDN link macros', () => {
    expect(
      getSectionMarkdown(
        'See {{jsxref("Array.map()", "map()")}}, ' +
          '{{HTMLElement("b")}} and {{Glossary("TCP", "the protocol")}}.{{deprecated_inline}}',
      ),
    ).toContain('See `map()`, `<b>` and the protocol.')
  })

  it('reads tab names from the group and outdents component content', () => {
    const pond = ['left', 'Pond', 'Two metres.']
    const lake = ['right', 'Lake', 'Nine metres.']
    for (const tabs of [
      '::: tabs\n\n@tab Pond\n\nTwo metres.\n\n@tab:active Lake\n\nNine metres.\n\n:::',
      '{{< tabs items="Pond,Lake" >}}\n{{< tab >}}\nTwo metres.\n' +
        '{{< /tab >}}\n{{< tab >}}\nNine metres.\n{{< /tab >}}\n{{< /tabs >}}',
      "<Tabs items={['Pond', 'Lake']}>\n  <Tab>\n    Two metres.\n" +
        '  </Tab>\n  <Tab>\n    Nine metres.\n  </Tab>\n</Tabs>',
    ]) {
      expect(
        compile(`## A\n\n${tabs}`, { file: 'a.md' }).slides[1]!.slots.map(({ name, nodes }) => [
          name,
          ...nodes.map(node => toPlainText(node)),
        ]),
      ).toEqual([pond, lake])
    }
    expect(
      getSectionMarkdown(
        '<Steps>\n1. Wade:\n\n    <Card>\n      ```sh\n      wade\n        in\n      ```\n    </Card>\n</Steps>',
      ),
    ).toContain('```sh\nwade\n  in\n```')
  })

  it('strips the language from inline code', () => {
    expect(getSectionMarkdown('!!! note\n\n    Write `#!python range(9)` or `ls`{.sh}, after `#!/bin/sh`.')).toContain(
      'Write `range(9)` or `ls`, after `#!/bin/sh`.',
    )
  })

  it('keeps the lines of lettered lists', () => {
    expect(getSectionMarkdown('(a) one\n(b) two')).toMatch(/^- <span.*a\)<\/span> one\n- <span.*b\)<\/span> two/m)
  })
})

import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSectionMarkdown, getSectionText, getSectionWarnings } from '../../helpers/compile-section.ts'

describe('template tags', () => {
  it.each([
    ['Hugo', '{{% alert color="info" %}}\nOne **two**.\n{{% /alert %}}', 'One two.'],
    ['Hugo, on one line', 'One {{< small >}}two{{< /small >}}.', 'One two.'],
    ['Zola', '{% alert(type="info") %}\nOne two.\n{% end %}', 'One two.'],
    ['Jekyll', '{% callout %}\nOne two.\n{% endcallout %}', 'One two.'],
    ['Docusaurus', ':::tip\n\nOne two.\n\n:::', 'One two.'],
    ['Pandoc', '::: {.callout}\nOne two.\n:::', 'One two.'],
    ['MkDocs', '!!! note\n    One two.', 'One two.'],
    ['MDX', '<Columns>\n\nOne two.\n\n</Columns>', 'One two.'],
  ])('unwraps the tags of %s', (_, markdown, expected) => {
    expect(getSectionText(markdown)).toBe(expected)
  })

  it("keeps a wrapper's title", () => {
    expect(getSectionText('{{% details "More of it" %}}\nOne.\n{{% /details %}}')).toBe('More of it One.')
    expect(getSectionText(':::note Mind this\nOne.\n:::')).toBe('Mind this One.')
    expect(getSectionText('/// details | Mind this\n    type: warning\n\nOne.\n///')).toBe('Mind this One.')
    expect(getSectionText('!> One **two**.')).toBe('One two.')
    expect(
      getSectionText(
        '??? hint "Solution"\n    One.\n\n    === "Python"\n        ```py\n        a = 1\n        ```\n\nTwo.',
      ),
    ).toBe('Solution One. / Python / a = 1 / Two.')
  })

  it.each([
    ['{{< figure src="a.png" caption="A box" >}}'],
    ['{{ figure(src="a.png", caption="A box") }}'],
    ['{% include image.html url="a.png" caption="A box" %}'],
    ['{% img a.png "A box" %}'],
    ['<Image src={require("./a.png").default} alt="A box" />'],
  ])('converts to an image: %s', tag => {
    expect(getSectionMarkdown(tag)).toMatch(/<img src="[^"]*a.png" alt="A box"/)
  })

  it.each([
    ['{{< highlight go "linenos=false" >}}\na := *b*\n{{< /highlight >}}'],
    ['{% highlight go %}\na := *b*\n{% endhighlight %}'],
    ['{% codeblock lang:go %}\na := *b*\n{% endcodeblock %}'],
  ])('converts to a code fence: %s', tag => {
    expect(getSectionMarkdown(tag)).toContain('```go\na := *b*\n```')
  })

  it.each([
    ['Zola and Hugo', '{{ include(path="a.rs") }}'],
    ['mdBook', '{{#include a.rs}}'],
    ['mdBook, in a fence', '```rust\n{{#include a.rs}}\n```'],
    ['VitePress and Slidev', '<<< @/a.rs#main {2}'],
    ['MkDocs', '--8<-- "a.rs"'],
  ])('includes a file with the syntax of %s', (_, tag) => {
    const { text, warnings } = compile(`## A\n\n${tag}`, {
      file: 'a.md',
      findText: address =>
        /^(?:@\/)?a\.rs$/.test(address) ? '// #region main\nfn main() {}\n// #endregion main\n' : undefined,
    })
    expect(text).toMatch(/```(?:rust|rs)\nfn main\(\) \{\}\n```/)
    expect(warnings).toEqual([])
  })

  it('parses an included Markdown file without affecting the next line', () => {
    const { slides } = compile('## A\n\n{% include "b.md" %}\n[x]: https://x.io\n\nSee [it][x].', {
      file: 'a.md',
      findText: () => '---\ntitle: B\n---\n## Brought\n\nWith $x^2$.',
    })
    expect(slides.slice(1, -1).map(({ title }) => toPlainText(title))).toEqual(['A', 'Brought'])
    expect(slides[2]!.body.map(block => toPlainText(block)).join(' ')).toBe('With x². See it.')
  })

  it.each([
    ['MkDocs', '=== "npm"\n\n    npm i\n\n=== "yarn"\n\n    yarn add'],
    [
      'Docusaurus',
      '<Tabs>\n<TabItem value="npm">\n\nnpm i\n\n</TabItem>\n' +
        '<TabItem value="yarn">\n\nyarn add\n\n</TabItem>\n</Tabs>',
    ],
    [
      'Hugo',
      '{{< tabs >}}\n{{% tab "npm" %}}\nnpm i\n{{% /tab %}}\n' +
        '{{% tab "yarn" %}}\nyarn add\n{{% /tab %}}\n{{< /tabs >}}',
    ],
    ['newer MkDocs', '/// tab | npm\nnpm i\n///\n\n/// tab | yarn\nyarn add\n///'],
    ['Pandoc', ':::: columns\n::: column\n### npm\n\nnpm i\n:::\n::: column\n### yarn\n\nyarn add\n:::\n::::'],
  ])('shows the tabs or columns of %s side by side', (_, markdown) => {
    const [slide, ...more] = compile(`## A\n\n${markdown}`, { file: 'a.md' }).slides.slice(1, -1)
    expect(more).toEqual([])
    expect(slide!.slots.map(({ name, nodes }) => [name, ...nodes.map(node => toPlainText(node))])).toEqual([
      ['left', 'npm', 'npm i'],
      ['right', 'yarn', 'yarn add'],
    ])
  })

  it('converts definition lists', () => {
    expect(
      compile('## A\n\nPod\n: Runs containers.\n\nNode\n:   Runs pods.', { file: 'a.md' }).slides[1],
    ).toMatchObject({ layout: 'cards' })
  })

  it('converts inline tags to footnotes or URLs', () => {
    expect(getSectionText('One{% include sidenote.html id="x" note="Said by the way." %} two.')).toBe(
      'One two. / [1] Said by the way.',
    )
    expect(getSectionMarkdown('![x]({{ site.baseurl }}/a.png)')).toContain('/a.png" alt="x"')
    expect(getSectionText('[one]({{< ref "two.md" >}}) {{/* not this */}}{% comment %}nor this{% endcomment %}')).toBe(
      'one',
    )
  })

  it('warns about site variables, except in URLs and titles', () => {
    expect(
      getSectionWarnings(
        'Version {{ site.version }} of {{< param "name" >}} has [news]({{ site.baseurl }}/news/).\n\n' +
          '### {{ page.title }}\n\nOne.',
      ),
    ).toEqual([
      '{{ site.version }} is left out: only its site generator can render it. Replace it with Markdown',
      '{{< param "name" >}} is left out: only its site generator can render it. Replace it with Markdown',
      'link to /news/ leads outside the deck, so only its text is kept. Fix the anchor or use a full URL',
    ])
  })

  it('accepts unquoted titles and drops "click to expand" prompts', () => {
    expect(getSectionText('{% details Why it drips %}\nOne.\n{% enddetails %}')).toBe('Why it drips One.')
    expect(getSectionText('{% details Click here to see why %}\nOne.\n{% enddetails %}')).toBe('One.')
  })

  it('drops styling arguments and scripts', () => {
    expect(
      getSectionText(
        '{{< style "color: red; b { top: 0 }" >}}\nOne.\n{{< /style >}}\n\n{% callout "warn" %}\n' +
          'Two.\n{% endcallout %}\n\n{{< script >}}\nalert(1)\n{{< /script >}}',
      ),
    ).toBe('One. / Two.')
  })

  it('converts embeds to links', () => {
    for (const tag of [
      '{% embed https://example.org/pond %}',
      '{{< video src="https://example.org/pond" >}}',
      '%[https://example.org/pond]',
    ])
      expect(getSectionMarkdown(tag)).toMatch(/[<(]https:\/\/example\.org\/pond[>)]/)
  })

  it('converts images inside HTML', () => {
    expect(
      getSectionMarkdown(
        '<div class="row">\n  <div>\n    {% include figure.html path="a.png" class="wide round" %}\n  </div>\n</div>',
      ),
    ).toMatch(/<img src="[^"]*a.png" alt=""/)
  })

  it('converts HTML sidenotes to footnotes', () => {
    for (const note of [
      '<d-footnote>By the way.</d-footnote>',
      '<Sidenote>By the way.</Sidenote>',
      '<label for="a" class="margin-toggle"></label>' +
        '<input type="checkbox" id="a"/><span class="sidenote">By the way.</span>',
    ]) {
      expect(getSectionText(`One${note} two.`)).toBe('One two. / [1] By the way.')
    }
  })

  it('leaves tags in code alone, except raw', () => {
    expect(getSectionMarkdown('{% raw %}\n```html\n{{ page.title }} {% if x %}\n```\n{% endraw %}')).toContain(
      '```html\n{{ page.title }} {% if x %}\n```',
    )
    expect(getSectionText('`{{< figure >}}` and {{ msg }}')).toBe('{{< figure >}} and {{ msg }}')
  })

  it('preserves line numbers', () => {
    const article =
      '{{< figure\n  src="a.png"\n>}}\n\n{% highlight go %}\nx\n{% endhighlight %}\n\n## B\n\n![b](https://a.io/b.png)'
    expect(compile(article, { file: 'a.md' }).warnings.at(-1)!.line).toBe(11)
  })

  it('strips kramdown and Pandoc attributes', () => {
    expect(getSectionText('One.\n{: .lead #x}\n\n- two{:.wide}\n- ![x](a.png){width=50%}')).not.toMatch(/[{}]/)
    expect(
      compile('## A {.unnumbered}\n\none', { file: 'a.md' }).slides.map(({ title }) => toPlainText(title)),
    ).toContain('A')
  })
})

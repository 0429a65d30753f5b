import { describe, expect, it } from 'vitest'
import { compile } from '../../src/compiler/compile.ts'
import { plainText } from '../../src/compiler/tree.ts'
import { said, text, warned } from './said.ts'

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
  ])('of %s vanish and keep what they hold', (_, markdown, words) => {
    expect(said(markdown)).toBe(words)
  })

  it('give what they hold their title', () => {
    expect(said('{{% details "More of it" %}}\nOne.\n{{% /details %}}')).toBe('More of it One.')
    expect(said(':::note Mind this\nOne.\n:::')).toBe('Mind this One.')
    expect(said('/// details | Mind this\n    type: warning\n\nOne.\n///')).toBe('Mind this One.')
    expect(said('!> One **two**.')).toBe('One two.')
    expect(
      said('??? hint "Solution"\n    One.\n\n    === "Python"\n        ```py\n        a = 1\n        ```\n\nTwo.'),
    ).toBe('Solution One. / Python / a = 1 / Two.')
  })

  it.each([
    ['{{< figure src="a.png" caption="A box" >}}'],
    ['{{ figure(src="a.png", caption="A box") }}'],
    ['{% include image.html url="a.png" caption="A box" %}'],
    ['{% img a.png "A box" %}'],
    ['<Image src={require("./a.png").default} alt="A box" />'],
  ])('that show a picture are one: %s', (tag) => {
    expect(text(tag)).toMatch(/<img src="[^"]*a.png" alt="A box"/)
  })

  it.each([
    ['{{< highlight go "linenos=true" >}}\na := *b*\n{{< /highlight >}}'],
    ['{% highlight go %}\na := *b*\n{% endhighlight %}'],
    ['{% codeblock lang:go %}\na := *b*\n{% endcodeblock %}'],
  ])('that highlight code are a fence: %s', (tag) => {
    expect(text(tag)).toContain('```go\na := *b*\n```')
  })

  it.each([
    ['Zola and Hugo', '{{ include(path="a.rs") }}'],
    ['mdBook', '{{#include a.rs}}'],
    ['mdBook, in a fence', '```rust\n{{#include a.rs}}\n```'],
    ['VitePress and Slidev', '<<< @/a.rs#main {2}'],
    ['MkDocs', '--8<-- "a.rs"'],
  ])('of %s bring in the file that they name', (_, tag) => {
    const { text, warnings } = compile(`## A\n\n${tag}`, {
      file: 'a.md',
      findText: address =>
        /^(?:@\/)?a\.rs$/.test(address) ? '// #region main\nfn main() {}\n// #endregion main\n' : undefined,
    })
    expect(text).toMatch(/```(?:rust|rs)\nfn main\(\) \{\}\n```/)
    expect(warnings).toEqual([])
  })

  it('bring in Markdown as Markdown, in a line of its own that parts nothing', () => {
    const { slides } = compile('## A\n\n{% include "b.md" %}\n[x]: https://x.io\n\nSee [it][x].', { file: 'a.md', findText: () => '---\ntitle: B\n---\n## Brought\n\nWith $x^2$.' })
    expect(slides.slice(1, -1).map(({ title }) => plainText(title))).toEqual(['A', 'Brought'])
    expect(plainText(slides[2]!.body)).toBe('With x². See it.')
  })

  it.each([
    ['MkDocs', '=== "npm"\n\n    npm i\n\n=== "yarn"\n\n    yarn add'],
    [
      'Docusaurus',
      '<Tabs>\n<TabItem value="npm">\n\nnpm i\n\n</TabItem>\n'
      + '<TabItem value="yarn">\n\nyarn add\n\n</TabItem>\n</Tabs>',
    ],
    [
      'Hugo',
      '{{< tabs >}}\n{{% tab "npm" %}}\nnpm i\n{{% /tab %}}\n'
      + '{{% tab "yarn" %}}\nyarn add\n{{% /tab %}}\n{{< /tabs >}}',
    ],
    ['newer MkDocs', '/// tab | npm\nnpm i\n///\n\n/// tab | yarn\nyarn add\n///'],
    ['Pandoc', ':::: columns\n::: column\n### npm\n\nnpm i\n:::\n::: column\n### yarn\n\nyarn add\n:::\n::::'],
  ])('that stand beside each other in %s do so on a slide', (_, markdown) => {
    const [slide, ...more] = compile(`## A\n\n${markdown}`, { file: 'a.md' }).slides.slice(1, -1)
    expect(more).toEqual([])
    expect(slide!.slots.map(({ name, nodes }) => [name, ...nodes.map(node => plainText(node))])).toEqual([
      ['left', 'npm', 'npm i'],
      ['right', 'yarn', 'yarn add'],
    ])
  })

  it('and terms with what they mean are a list of names', () => {
    expect(
      compile('## A\n\nPod\n: Runs containers.\n\nNode\n:   Runs pods.', { file: 'a.md' }).slides[1],
    ).toMatchObject({ layout: 'comparison' })
  })

  it('in the middle of a sentence are a footnote, or an address', () => {
    expect(said('One{% include sidenote.html id="x" note="Said by the way." %} two.')).toBe(
      'One two. / [1] Said by the way.',
    )
    expect(text('![x]({{ site.baseurl }}/a.png)')).toContain('/a.png" alt="x"')
    expect(said('[one]({{< ref "two.md" >}}) {{/* not this */}}{% comment %}nor this{% endcomment %}')).toBe('one')
  })

  it('are named where they stand for a value that only the site knows, but not in an address or as a title', () => {
    expect(
      warned(
        'Version {{ site.version }} of {{< param "name" >}} has [news]({{ site.baseurl }}/news/).\n\n'
        + '### {{ page.title }}\n\nOne.',
      ),
    ).toEqual([
      '{{ site.version }} is left out: what it shows is known to its site alone',
      '{{< param "name" >}} is left out: what it shows is known to its site alone',
      'link to /news/ leads out of the deck: only its words are kept',
    ])
  })

  it('have titles without quotes, and none where they only ask to be opened', () => {
    expect(said('{% details Why it drips %}\nOne.\n{% enddetails %}')).toBe('Why it drips One.')
    expect(said('{% details Click here to see why %}\nOne.\n{% enddetails %}')).toBe('One.')
  })

  it('say nothing of how they look, and run no script', () => {
    expect(
      said(
        '{{< style "color: red; b { top: 0 }" >}}\nOne.\n{{< /style >}}\n\n{% callout "warn" %}\n'
        + 'Two.\n{% endcallout %}\n\n{{< script >}}\nalert(1)\n{{< /script >}}',
      ),
    ).toBe('One. Two.')
  })

  it('lead to the page that they would show', () => {
    for (const tag of ['{% embed https://example.org/pond %}', '{{< video src="https://example.org/pond" >}}', '%[https://example.org/pond]'])
      expect(text(tag)).toMatch(/[<(]https:\/\/example\.org\/pond[>)]/)
  })

  it('show pictures within HTML too', () => {
    expect(
      text(
        '<div class="row">\n  <div>\n    {% include figure.html path="a.png" class="wide round" %}\n  </div>\n</div>',
      ),
    ).toMatch(/<img src="[^"]*a.png" alt=""/)
  })

  it('of HTML that hold a note beside the text are a footnote', () => {
    for (const note of [
      '<d-footnote>By the way.</d-footnote>',
      '<Sidenote>By the way.</Sidenote>',
      '<label for="a" class="margin-toggle"></label>'
      + '<input type="checkbox" id="a"/><span class="sidenote">By the way.</span>',
    ]) {
      expect(said(`One${note} two.`)).toBe('One two. / [1] By the way.')
    }
  })

  it('stay in code, but for the marks that keep them there', () => {
    expect(text('{% raw %}\n```html\n{{ page.title }} {% if x %}\n```\n{% endraw %}')).toContain(
      '```html\n{{ page.title }} {% if x %}\n```',
    )
    expect(said('`{{< figure >}}` and {{ msg }}')).toBe('{{< figure >}} and {{ msg }}')
  })

  it('leave the article\'s lines where they are', () => {
    const article = '{{< figure\n  src="a.png"\n>}}\n\n{% highlight go %}\nx\n{% endhighlight %}\n\n## B\n\n![b](https://a.io/b.png)'
    expect(compile(article, { file: 'a.md' }).warnings.at(-1)!.line).toBe(11)
  })

  it('and attributes of kramdown and Pandoc are no words', () => {
    expect(said('One.\n{: .lead #x}\n\n- two{:.wide}\n- ![x](a.png){width=50%}')).not.toMatch(/[{}]/)
    expect(
      compile('## A {.unnumbered}\n\none', { file: 'a.md' }).slides.map(({ title }) => plainText(title)),
    ).toContain('A')
  })
})

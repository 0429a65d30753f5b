import { expect, it } from 'vitest'
import { convertNotesToText } from '#formats/read-slides'

it('writes PowerPoint notes with a line per table row, and without a diagram’s source', () => {
  const html = `<details><summary>Mermaid</summary><pre><code>flowchart LR</code></pre></details>
<table>
<tr>
<th>Who</th>
<th>Bikes<br>a day</th>
</tr>
<tr>
<td>Vans</td>
<td>240</td>
</tr>
</table>
<p><img alt="A van"></p>`

  expect(convertNotesToText(html)).toBe('Who | Bikes a day\nVans | 240\n\nA van')
})

it('keeps the nesting of lists, and the URL of a link that has another text', () => {
  const html = `<ol>
<li>Soak the <a href="https://example.org/seed">seed</a>
<ul>
<li>See <a href="https://example.org">example.org</a></li>
</ul>
</li>
</ol>`

  expect(convertNotesToText(html).split(/\n+/)).toEqual([
    '1. Soak the seed (https://example.org/seed)',
    '    • See example.org',
  ])
})

it('keeps hard line breaks', () => {
  expect(convertNotesToText('<p>Hold up the can<br>Count to ten<br>\nMove on</p>')).toBe(
    'Hold up the can\nCount to ten\nMove on',
  )
})

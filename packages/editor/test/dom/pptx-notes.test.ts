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

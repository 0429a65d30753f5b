import { expect, it } from 'vitest'
import { applyPartColours } from '../../src/components/slide/colour-diagram-terms.ts'

it('colours columns, rows and code that name a diagram part', () => {
  document.body.innerHTML = `<table>
    <tr><th></th><th>App</th><th> Identity  provider</th><th>since</th></tr>
    <tr><td>Password</td><td>never</td><td>sees it</td><td>1961</td></tr>
    <tr><td>app</td><td>sees it</td><td>sees it</td><td>2007</td></tr>
  </table><p><code>app</code> <code>apple</code> <b>app</b></p>
  <pre><code><span class="line"><span>app</span><span>.get</span></span><span class="line slidev-code-dishonored"><span>app</span></span></code></pre>`
  applyPartColours(document.body, { 'app': 1, 'identity provider': 2 })
  const coloured = [...document.querySelectorAll<HTMLElement>('[class*=part]')].map(element => [
    element.localName,
    element.textContent!.trim(),
    element.style.getPropertyValue('--hue'),
  ])
  expect(coloured).toEqual([
    ['th', 'App', 'var(--part-1)'],
    ['th', 'Identity  provider', 'var(--part-2)'],
    ['td', 'sees it', 'var(--part-2)'],
    ['td', 'app', 'var(--part-1)'],
    ['td', 'sees it', 'var(--part-1)'],
    ['td', 'sees it', 'var(--part-2)'],
    ['code', 'app', 'var(--part-1)'],
  ])
})

it('leaves long cells and Object.prototype names uncoloured', () => {
  document.body.innerHTML =
    '<table><tr><th></th><th>App</th></tr><tr><td>constructor</td>' +
    '<td>keeps it in memory until you sign out</td></tr></table>'
  applyPartColours(document.body, { app: 0 })
  expect([...document.querySelectorAll('.part, .of-part')].map(element => element.textContent)).toEqual(['App'])
})

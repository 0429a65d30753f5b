import { expect, it } from 'vitest'
import { colourParts } from '../../src/components/slide/partColours.ts'

it('gives a column, a row and a word of code the colour of the part that they name', () => {
  document.body.innerHTML = `<table>
    <tr><th></th><th>App</th><th> Identity  provider</th><th>since</th></tr>
    <tr><td>Password</td><td>never</td><td>sees it</td><td>1961</td></tr>
    <tr><td>app</td><td>sees it</td><td>sees it</td><td>2007</td></tr>
  </table><p><code>app</code> <code>apple</code> <b>app</b></p>
  <pre><code><span class="line"><span>app</span><span>.get</span></span><span class="line slidev-code-dishonored"><span>app</span></span></code></pre>`
  colourParts(document.body, { 'app': 1, 'identity provider': 2 })
  const coloured = [...document.querySelectorAll<HTMLElement>('[class*=part]')].map(one => [
    one.localName,
    one.textContent!.trim(),
    one.style.getPropertyValue('--hue'),
  ])
  expect(coloured).toEqual([
    ['th', 'App', 'var(--part-1)'],
    ['th', 'Identity  provider', 'var(--part-2)'],
    ['td', 'sees it', 'var(--part-2)'],
    ['td', 'app', 'var(--part-1)'],
    ['td', 'sees it', 'var(--part-1)'],
    ['td', 'sees it', 'var(--part-2)'],
    ['code', 'app', 'var(--part-1)'],
    ['span', 'app', 'var(--part-1)'],
  ])
})

it('leaves a column of sentences in the colour of text, and whatever has a name of JavaScript\'s own', () => {
  document.body.innerHTML = '<table><tr><th></th><th>App</th></tr><tr><td>constructor</td>'
    + '<td>keeps it in memory until you sign out</td></tr></table>'
  colourParts(document.body, { app: 0 })
  expect([...document.querySelectorAll('.part, .of-part')].map(one => one.textContent)).toEqual(['App'])
})

/** As many sentences as one looks through. */
const MOST = 40

/** Lists the sentences that hold what is typed, each below its title; a tap goes there. */
export function search({ close }: { close: () => void }, words: Record<string, string>): void {
  const input = document.querySelector<HTMLInputElement>('input[type=search]')!
  const found = document.querySelector<HTMLElement>('.found')!
  const contents = document.querySelector<HTMLElement>('#contents > ul')!
  input.hidden = false

  let sentences: { text: string, plain: string, element: Element, title: string }[] | undefined
  const read = () => sentences ??= [...document.querySelectorAll('main .passage')].flatMap((passage) => {
    const title = passage.querySelector('h2, h3, h4, h5, h6')?.textContent ?? ''
    return [...passage.querySelectorAll('h2, h3, h4, h5, h6, p, li, td, pre')]
      .filter(element => !element.querySelector('p, li') && !element.closest('.picture, .place'))
      .flatMap(element =>
        element
          .textContent!
          .split(/(?<=[.!?…])\s+(?=\p{Lu})/u)
          .map(text => ({ text: text.trim(), plain: plain(text), element, title })))
  })

  input.addEventListener('input', () => {
    const wanted = plain(input.value)
    const isSearching = wanted.length > 1
    contents.hidden = isSearching
    const matches = isSearching ? read().filter(({ plain }) => plain.includes(wanted)).slice(0, MOST) : []
    found.replaceChildren(
      ...(isSearching && matches.length === 0 ? [words.nothing!] : []),
      ...matches.map(({ text, element, title }) => {
        const link = document.createElement('a')
        link.href = `#${element.closest('.passage')?.querySelector('[id]')?.id ?? 'top'}`
        link.append(Object.assign(document.createElement('b'), { textContent: title }), ...marked(text, wanted))
        link.addEventListener('click', (event) => {
          event.preventDefault()
          element.closest<HTMLElement>('[hidden]')?.removeAttribute('hidden')
          element.scrollIntoView({ block: 'center' })
          close()
        })
        return link
      }),
    )
  })
}

/** Whoever types without accents finds the word as well. */
function plain(text: string): string {
  return text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()
}

function marked(text: string, wanted: string): (string | Node)[] {
  // Letters with accents are as many after the accents are gone, as long as the text is composed.
  const whole = text.normalize('NFC')
  const at = plain(whole).indexOf(wanted)
  const start = Math.max(0, at - 40)
  return [
    `${start > 0 ? '…' : ''}${whole.slice(start, at)}`,
    Object.assign(document.createElement('mark'), { textContent: whole.slice(at, at + wanted.length) }),
    whole.slice(at + wanted.length, at + 120),
  ]
}

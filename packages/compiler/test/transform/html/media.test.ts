import type { ImageLookup } from '../../../index.ts'
import { describe, expect, it } from 'vitest'
import { buildReadingView, compile } from '../../../index.ts'

const findImage: ImageLookup = url => {
  const name = url
    .replace(/[?#].*/, '')
    .split('/')
    .at(-1)!
  if (name.startsWith('missing')) return { problem: 'not found' }
  return {
    url: `./images/${name}`,
    width: 1280,
    height: 720,
    relativePath: url.startsWith('/home/') ? name : undefined,
  }
}

function publish(body: string) {
  const source = `---\ntitle: Films\nlang: en\n---\n\n## A rollout\n\n${body}\n`
  const deck = compile(source, { file: 'a.md', findImage })
  const { passages } = buildReadingView(source, { file: 'a.md', findImage })

  return { ...deck, reading: JSON.stringify(passages).replaceAll('\\"', '"') }
}

const findVideo = (text: string) => /<video [^>]*>/.exec(text)?.[0]

describe('a video that plays by itself', () => {
  it.each([
    '<video src="a.mp4" autoplay loop muted poster="p.png"></video>',
    '<video src=a.mp4 autoPlay loop="loop" muted poster=p.png />',
    '<video autoplay loop muted poster="p.png"><source src="a.mp4" type="video/mp4">ZQ, <a href="a.mp4">ZQ</a></video>',
    '<video autoplay loop muted poster="p.png">\n  <source src="a.mp4?v=2#t=0.1">\n  <p>ZQ</p>\n</video>',
    '<video\n  autoplay loop muted\n  poster="p.png">\n\n  <source src="a.mp4">\n\n</video>',
    '<video autoplay loop muted poster="p.png">\n<!-- <source src="ZQ.mp4"> -->\n<source src="a.mp4">\n</video>',
    '<video autoplay loop muted poster="p.png">\n<source src="b.avi">\n<source src="missing.mov">\n<source src="a.mp4">\n</video>',
    '<video\n  autoPlay\n  loop\n  muted\n  poster="p.png"\n>\n  <source src="a.mp4" />\n  ZQ\n</video>',
    '<figure>\n<video src="a.mp4" data-autoplay loop muted poster="p.png"></video>\n</figure>',
    '![](a.mp4){autoplay=true loop="true" muted=1 poster="p.png"}',
    '![](a.mp4){.autoplay .loop .muted poster=p.png}',
    '![](a.mp4){: autoplay="" loop="" muted="" poster="p.png"}',
    '![](a.mp4){autoplay loop muted poster=p.png} <u>A rollout</u>',
    '![autoplay, loop mute](a.mp4){poster=p.png}',
    '![autoplay loop mute][film]{: poster="p.png"}\n\n[film]: a.mp4',
    '{{< video src="a.mp4" poster="p.png" autoplay="true" loop="true" muted="true" >}}',
    '<SlidevVideo autoplay loop muted poster="p.png">\n  <source src="a.mp4" />\n  <p>ZQ</p>\n</SlidevVideo>',
    '<Video poster="p.png" src="a.mp4" autoPlay loop={true} muted />',
  ])('keeps its attributes in %j', body => {
    const { text, reading, warnings, notices } = publish(body)

    expect(findVideo(text)).toMatch(/src=".\/images\/a.mp4".* poster=".\/images\/p.png" data-autoplay loop muted /)
    expect(findVideo(reading)).toMatch(/poster=".\/images\/p.png" loop muted data-autoplay/)
    expect(text + reading).not.toMatch(/ZQ|\p{Noncharacter_Code_Point}/u)
    expect([...warnings, ...notices]).toEqual([])
  })

  it.each([
    '![](a.mp4){autoplay=false}',
    '<Video src="a.mp4" autoPlay={false} />',
    '<video src="a.mp4" autoPlay={false} loop={false} />',
    '![[a.mp4]]',
    '{{< video a.mov >}}',
  ])('is not what %j asks for', body => expect(findVideo(publish(body).text)).toMatch(/height="720" controls/))

  it.each(['<video src="a.mp4" autoplay></video>', '<audio autoplay muted><source src="a.mp3"></audio>'])(
    'waits for the reader if it is for listening: %j',
    body => {
      const { text, reading } = publish(body)

      expect(findVideo(text)).toContain('data-autoplay')
      expect(findVideo(reading)).not.toContain('autoplay')
    },
  )
})

it.each(['<!-- ZQ -->', '<!-- slide: hide start -->ZQ<!-- slide: hide end -->'])(
  'publishes no %s in an attribute',
  comment => {
    const { text, reading } = publish(`![](a.png){fig-alt="A chart ${comment}"}`)

    expect(text).toContain('a.png')
    expect(text + reading).not.toContain('ZQ')
  },
)

it('shows a video whose poster is missing, with a notice', () => {
  const { text, warnings, notices } = publish('<video src="a.mp4" poster="/home/ZQ/missing.png"></video>')

  expect(findVideo(text)).not.toMatch(/poster|ZQ/)
  expect(warnings).toEqual([])
  expect(notices).toMatchObject([{ line: 8, message: 'poster /home/ZQ/missing.png not found' }])
})

it('keeps the text around a video, and between tags that a sentence mentions', () => {
  expect(publish('Before <video controls><source src="a.mp4"></video> *after*.').reading).toMatch(
    /Before <video .*<em>after<\/em>/,
  )
  expect(publish('Write <video> before the sources and </video> after them.').text).toContain('before the sources')
})

it('leaves no trace of the attributes of a link, or of an image in HTML or in a directive', () => {
  const { text, reading } = publish(
    '[A](https://a.example){target=_blank}\n\n<div id="a">{{< figure src="a.png" link="b" >}}</div>\n\n' +
      '<!-- note: {{< figure src="a.png" link="b" >}} -->\n\n![Two](b.png){width=3in}{.wide}',
  )
  expect(text + reading).not.toMatch(/%22|\p{Noncharacter_Code_Point}/u)
})

describe('an attribute', () => {
  it.each([
    ['<img src="a.png" width="50%" usemap="#a">', 'width, usemap'],
    ['<video src="a.mp4#t=10,20" volume="0.2"><track src="a.vtt"></video>', 'track, volume, #t'],
    ['<audio src="a.mp3" poster="p.png"></audio>', 'poster'],
    ['![A](a.png){height=30% loop=true} <u>B</u>', 'height, loop'],
    ['![A](a.png){: link="b.html"}', 'link'],
    ['![right filtered](a.png)', 'right, filtered'],
    ['![bg blur:4px](a.png)', 'bg, blur'],
    ['{{< figure src="a.png" alt="A" caption="B" attr="Sam" >}}', 'attr'],
    ['```{image} a.png\n:alt: A\n:scale: 50\n```', 'scale'],
  ])('is reported if it has no effect: %j', (body, names) => {
    const { warnings, notices } = publish(body)

    expect(warnings).toEqual([])
    expect(notices).toMatchObject([{ code: 'unused-option', line: 8, message: expect.stringContaining(`: ${names}`) }])
  })

  it.each([
    '<img src="a.png" alt="A" title="B" width="640" class="wide" loading="lazy" align="right" data-zoom>',
    '<video src="a.mp4" width="100%" controls playsinline preload="none" aria-label="A"></video>',
    '![A](a.png){#map .wide width="3in"}',
    '![inline fit](a.png)',
    '[A](https://a.example){target=_blank}',
    'Text.\n\n<!-- slide: skip -->\n\n![A](a.png){width=50%}',
  ])('is not reported if it can’t matter on a slide: %j', body => {
    expect(publish(body).notices).toEqual([])
  })

  it('gives an image the alt text that it lacks', () => {
    const { text, notices } = publish("![](a.png){alt='A pond'}")

    expect(text).toContain('alt="A pond"')
    expect(notices).toEqual([])
  })
})

describe('hidden media', () => {
  it.each([
    '<video src="ZQ.mov"></video>',
    '<video src="missing-ZQ.mov"></video>',
    '<video src="https://a.example/ZQ.mov"></video>',
    '<video controls><source src="ZQ.mp4"></video>',
    '{{< video ZQ.mp4 >}}',
    '![[ZQ.mp4]]',
    '![A film](ZQ.mov)',
    '![A card](/home/sam/talk/ZQ.png)',
    '<!-- answer: <video src="ZQ.mov"></video> -->',
  ])('publishes nothing of %j', video => {
    const shown = '## Shown\n\n<video src="a.mov"></video>'

    const hidden = `<!-- slide: hide start -->\n\n${video}\n\n<!-- slide: hide end -->`
    const { text, reading } = publish(`${hidden}\n\n${shown}\n\nMore.`)

    expect(text + reading).not.toContain('ZQ')
    expect(text).toContain('a.mov')
  })
})

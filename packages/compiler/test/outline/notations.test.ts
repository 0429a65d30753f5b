// @module-tag slow
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { findNumbers } from '../../src/text/prose/numbers.ts'
import { compileFile } from '../helpers/outline-fixtures.ts'
import { scaleRuns } from '../sweep.ts'

const RUNS = { seed: 7, numRuns: scaleRuns(20, 4) }
const SMALL = `zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen
  seventeen eighteen nineteen`.split(/\s+/)
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ')
const SCALES = [
  [1e6, 'million'],
  [1e3, 'thousand'],
  [100, 'hundred'],
] as const

function spell(number: number): string {
  if (number < 20) return SMALL[number]!
  if (number < 100) return TENS[Math.floor(number / 10) - 2] + (number % 10 ? `-${SMALL[number % 10]}` : '')

  const [scale, name] = SCALES.find(([scale]) => number >= scale)!
  const head = `${spell(Math.floor(number / scale))} ${name}`
  const rest = number % scale
  return rest === 0 ? head : `${head}${rest < 100 ? ' and' : ''} ${spell(rest)}`
}

const fence = (language: string, code: string) => `\`\`\`${language}\n${code}\n\`\`\``
const listValues = (text: string, language = 'en') => findNumbers(text, language).map(({ value }) => value)

/** Compiles a slide that cites the whole passage. */
function compile(slide: string, passage: string, language = 'en') {
  const outline = `---\nsource: builds.md\nscript: true\n---\n\n## A title\n<!-- from: "Notes" -->\n\n${slide}\n`
  const article = `---\nlang: ${language}\n---\n\n# Pumps\n\n## Notes\n\n${passage}\n`
  return compileFile(outline, article)
}

function check(slide: string, passage: string, language = 'en'): (string | undefined)[] {
  return compile(slide, passage, language).warnings.map(({ code }) => code)
}

describe('numbers in words', () => {
  it.each([
    ['en', 'four hundred and fifty', '450'],
    ['en', 'Twenty five thousand', '25000'],
    ['en', 'one and a half million', '1500000'],
    ['en', 'a million and a half', '1500000'],
    ['en', 'half a million', '500000'],
    ['en', 'two point five', '2.5'],
    ['en', 'three point one four billion', '3140000000'],
    ['en', 'a hundred tenants', '100'],
    ['en', 'twelve hundred', '1200'],
    ['en', 'nineteen eighty-four', '1984'],
    ['en', 'between four hundred and five hundred', '400 500'],
    ['en', 'between two hundred and five thousand', '200 5000'],
    ['en', 'between a hundred and ten and two hundred', '110 200'],
    ['en', 'two thousand and three thousand', '2000 3000'],
    ['en', 'twenty and five', '20 5'],
    ['en', 'twenty five-minute builds, sixteen twenty-minute talks', '20 5 16 20'],
    ['en', 'At one point three failed', '1 3'],
    ['en', 'a few hundred, often thousands, and a half', ''],
    ['fr', 'quatre cent cinquante', '450'],
    ['fr', 'quatre-vingt-dix, quatre-vingt-dix-sept, soixante et onze', '90 97 71'],
    ['fr', 'deux mille vingt et un', '2021'],
    ['fr', 'un million et demi', '1500000'],
    ['fr', 'deux virgule cinq', '2.5'],
    ['fr', 'quarante pour cent de 25 mille', '40 25000'],
    ['de', 'vierhundertfünfzig', '450'],
    ['de', 'fünfundzwanzigtausend', '25000'],
    ['de', 'zweieinhalb Millionen', '2500000'],
    ['de', 'eine halbe Million', '500000'],
    ['de', 'zwischen fünf und zwanzig', '5 20'],
    ['de', 'ein Jahrhundert, mehrere hundert, achten', ''],
    ['es', 'cuatrocientos cincuenta y dos', '452'],
    ['es', 'veinticinco mil quinientos', '25500'],
    ['es', 'dos mil millones', '2000000000'],
    ['es', 'cuarenta por ciento de un total', '40'],
  ])('reads the %s %j', (language, text, values) => {
    expect(listValues(text, language).join(' ')).toBe(values)
  })

  it('reads any English number', async () => {
    const property = fc.property(fc.nat(999_999_999), number => {
      expect(listValues(`It has ${spell(number)} parts`)).toEqual([String(number)])
    })
    await fc.assert(property, { seed: 7, numRuns: 500 })
  })

  it.each([
    ['forty per cent', '40%'],
    ['four hundred and fifty milliseconds', '450 ms'],
    ['one and a half million', '1.5M'],
    ['a hundred', '100'],
  ])('matches %j and %j', (words, digits) => {
    expect(check(`It is ${words}`, `It is ${digits}.`)).toEqual([])
    expect(check(`<!-- script: It is ${words}. -->\n\nText`, `It is ${digits}.`)).toEqual([])
    expect(check(`It is ${digits}`, `It is ${words}.`)).toEqual([])
  })

  it('reads a number that the article wraps, but not across list items', () => {
    expect(check('It has 450 parts', 'It has four hundred\nand fifty parts.')).toEqual([])
    expect(check('It has 25 parts', '- twenty\n- five')).toEqual(['number-not-in-source'])
  })

  it('lets only "a thousand" round', () => {
    expect(check('About a thousand parts', 'It has 1,024 parts.')).toEqual([])
    expect(check('It has one thousand parts', 'It has 1,024 parts.')).toEqual(['number-not-in-source'])
  })

  it.each([
    ['four hundred and fifty', '400 and 50'],
    ['four hundred and fifty seconds', '450 ms'],
    ['one point five', '1 or 5'],
    ['one hundred', '300'],
    ['two minutes', '3 minutes'],
    ['50', 'four hundred and fifty'],
  ])("doesn't confirm %j with %j", (claim, fact) => {
    expect(check(`It is ${claim}`, `It is ${fact}.`)).toEqual(['number-not-in-source'])
  })

  it.each([
    ['en', 'a hundred', '300'],
    ['en', 'one and a half hours', '90 minutes'],
    ['en', 'over five minutes', 'five and a half minutes'],
    ['en', 'five and a half minutes', '5 min 30 s'],
    ['fr', 'mille mercis', 'merci'],
    ['fr', 'environ trois cents', '298'],
    ['de', 'rund zweihundertfünfzig', '248'],
    ['es', 'unas quinientas', '497'],
  ])('has only a notice for the %s %j beside %j', (language, claim, fact) => {
    const { warnings, notices } = compile(claim, fact, language)

    expect(warnings).toEqual([])
    expect(notices.map(({ code }) => code)).toContain('number-not-in-source')
  })

  it('reports any other number, however either is written', async () => {
    const notation = fc.constantFrom(spell, String)
    const number = fc.integer({ min: 5, max: 2_000_000 })
    const property = fc.property(number, fc.nat(2), notation, notation, (fact, error, writeClaim, writeFact) => {
      const { warnings, notices } = compile(
        `It has ${writeClaim(fact + error)} parts`,
        `It has ${writeFact(fact)} parts.`,
      )
      const codes = [...warnings, ...notices].map(({ code }) => code).filter(code => code?.startsWith('number'))
      expect(codes).toEqual(error === 0 ? [] : ['number-not-in-source'])
    })
    await fc.assert(property, RUNS)
  })
})

describe('names', () => {
  it.each([
    ['`update()`', '`update`'],
    ['Dockerized', 'Docker'],
    ['Hashing', 'Hash'],
    ['Mapped', 'Map'],
    ['Caching', 'Cached'],
    ['Proxied', 'Proxy'],
    ['SSHed', 'SSH'],
    ['WebSocketing', 'WebSocket'],
    ['APIs', 'API'],
    ['PDFs', 'PDF'],
    ['`msgs`', '`msg`'],
    ['WORKER', '`workers`'],
    ['PODS', 'Pod'],
  ])('matches %s and %s', (name, other) => {
    expect(check(`It is ${name}`, `It is ${other}.`)).toEqual([])
    expect(check(`It is ${other}`, `It is ${name}.`)).toEqual([])
  })

  it.each([
    ['HTTPS', 'HTTP'],
    ['`https`', 'HTTP'],
    ['DNS', 'DN'],
    ['iOS', 'IO'],
    ['String', 'Str'],
    ['James', 'Jam'],
  ])('tells %s from %s', (name, other) => {
    expect(check(`It is ${name}`, `It is ${other}.`)).toEqual(['name-not-in-source'])
    expect(check(`It is ${other}`, `It is ${name}.`)).toEqual(['name-not-in-source'])
  })

  it.each([
    ['Harding', 'It is hard.'],
    ['Harding', 'Hard work pays.'],
    ['Bill', 'We changed the billing.'],
  ])("doesn't confirm %s with %j", (name, passage) => {
    expect(check(`We asked ${name}`, passage)).toEqual(['name-not-in-source'])
  })

  it('confirms HTTP with a URL', () => {
    expect(check('It uses HTTP', 'Call https://example.org/api for it.')).toEqual([])
  })

  it('reports any invented name or quotation, with any ending', async () => {
    const stem = fc.stringMatching(/^[bklmp][aou][bklmp][aou][bklmp]$/)
    const ending = fc.constantFrom('', 's', 'ing', 'ed')
    const property = fc.property(
      fc.uniqueArray(stem, { minLength: 2, maxLength: 2 }),
      ending,
      ([known, other], end) => {
        const passage = `We use Z${known}, as "the ${known} does it all".`

        expect(check(`We use Z${known}${end}`, passage)).toEqual([])
        expect(check(`We use Z${other}${end}`, passage)).toEqual(['name-not-in-source'])
        expect(check(`We use \`z${other}${end}()\``, passage)).toEqual(['name-not-in-source'])
        expect(check(`It is "the ${other}${end} does it all"`, passage)).toEqual(['quote-not-in-source'])
      },
    )
    await fc.assert(property, RUNS)
  })
})

describe('code', () => {
  it.each([
    ['js', 'f( a,b )', 'f(a, b)'],
    ['js', 'if (ok) { go([1, 2]) }', 'if(ok){go([1,2])}'],
    ['js', 'send( "a, b",c )', 'send("a, b", c)'],
    ['rust', "fn f<'a>( x: &'a T,y: U )", "fn f<'a>(x: &'a T, y: U)"],
    ['js', 'send(\n  first,\n  second,\n)', 'send(first, second)'],
    ['js', 'items\n  .map(read)\n  .join()', 'items.map(read).join()'],
    ['python', 'total = (\n    price\n    + tax\n)', 'total = price + tax'],
    ['sh', 'curl -s \\\n  --fail host', 'curl -s --fail host'],
    ['console', 'ERROR pump[2] … no "water, a…', 'ERROR pump[2] at noon: no "water, air" left'],
    ['js', 'update()', 'world.update = tick'],
  ])('accepts the %s %j', (language, shown, original) => {
    expect(check(fence(language, shown), fence(language, original))).toEqual([])
  })

  it('ignores those spaces in inline code', () => {
    expect(check('Call `f(a,b)`', 'Call `f( a, b )`.')).toEqual([])
  })

  it.each([
    ['sh', 'rm -rf / tmp', 'rm -rf /tmp'],
    ['sh', '[-f x]', '[ -f x ]'],
    ['sh', 'cp a.{b, c}', 'cp a.{b,c}'],
    ['', '[-f x]', '[ -f x ]'],
    ['', '$ cp a.{b, c}', '$ cp a.{b,c}'],
    ['js', 'split("a, b")', 'split("a,b")'],
    ['js', "split('a,b')", "split('a, b')"],
    ['js', 'split(/a,b/)', 'split(/a, b/)'],
    ['python', 'text = """\na,b\n"""', 'text = """\na, b\n"""'],
    ['js', 'a+b', 'a + b'],
    ['js', 'listen(80,', 'listen(8080)'],
    ['js', 'open()\nclose()', 'open() // and close it'],
  ])('reports the %s %j', (language, shown, original) => {
    expect(check(fence(language, shown), fence(language, original))).toEqual(['code-not-in-source'])
  })

  it('accepts any spaces beside brackets and commas, but no other argument', async () => {
    const tokens = ['send', '(', '[', 'a', ',', 'b', ']', ',', '{', 'c', '}', ')']
    const spaces = fc.array(fc.constantFrom('', ' '), { minLength: tokens.length, maxLength: tokens.length })
    const code = spaces.map(list => tokens.map((token, index) => token + list[index]).join(''))
    const property = fc.property(code, code, (shown, original) => {
      expect(check(fence('js', shown), fence('js', original))).toEqual([])
      expect(check(fence('js', shown.replace('b', 'x')), fence('js', original))).toEqual(['code-not-in-source'])
    })
    await fc.assert(property, RUNS)
  })
})

describe('asides', () => {
  const PASSAGE = 'It has 12 parts.\n\n<!-- note: the team gets a large bonus this winter -->'
  const checkScript = (script: string) => check(`<!-- script: ${script} -->\n\nText`, PASSAGE)

  it.each([
    '*(Wait ten seconds.)*',
    '(*Pause for 5 seconds.*)',
    '*(Ask for hands, then give them about twenty seconds to think.)*',
    '*(If asked: it has twelve parts.)*',
  ])('accepts %j', script => {
    expect(checkScript(`Look. ${script} Go on.`)).toEqual([])
  })

  it.each([
    ['*(If asked: it has 13 parts.)*', 'number-not-in-source'],
    ['*(The pumps wait ten seconds.)*', 'number-not-in-source'],
    ['Wait ten seconds, and it stops.', 'number-not-in-source'],
    ['*(Today they use Bazel.)*', 'name-not-in-source'],
    ['*(They said "it is the best pump ever".)*', 'quote-not-in-source'],
    ['*(The team gets a large bonus.)*', 'private-text'],
    ['The team gets *(a large bonus.)*', 'private-text'],
    ['*(The team gets)* a large bonus.', 'private-text'],
  ])('reports %j', (script, code) => {
    expect(checkScript(script)).toEqual([code])
  })
})

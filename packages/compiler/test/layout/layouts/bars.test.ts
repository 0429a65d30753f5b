// @module-tag slow
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { ARTICLE, compileSlides } from '../../helpers/outline-fixtures.ts'

const REQUEST = '<!-- slide: layout bars -->\n\n'

/** A column is its language, its header and its cells, separated by `|`. */
function compileColumn(column: string, directive = '') {
  const [language, header, ...cells] = column.split('|')
  const table = `| Step | ${header} |\n| - | - |\n${cells.map(cell => `| Run | ${cell} |`).join('\n')}`
  const { slides, warnings, notices } = compileSlides(
    `## A title\n<!-- from: none -->\n\n${directive}${table}`,
    ARTICLE.replace('---', `---\nlang: ${language}`),
  )
  const notice = notices.find(({ code }) => code.startsWith('layout-'))?.message
  return { layout: slides[1]!.layout, bars: slides[1]!.props.bars, warnings, notice }
}

const HALF = { layout: 'bars', bars: { shares: [0.5, 1] }, warnings: [] }
const MISSED = { layout: 'table', warnings: [], notice: expect.stringContaining('slide: layout bars') }

it.each([
  'en|Time|120 ms|**240ms**',
  'en|Time|1 second|2 s',
  'en|Time|1 µs|2 μs',
  'en|Time|0.625 s|1.250 s',
  'en|Cost|~$500|$1,000',
  'en|Cost|£600k|£1.2M',
  'en|Cost|₹5/month|₹10/month',
  'en|Growth|+5%|+10%',
  'en|Speed|2×|4x',
  'en|Area|5 m²|10 m²',
  'en|Rate|500 req/s|1k req/s',
  'en|Time (s)|1000|2000',
  'en|Latency (p99) (ms)|1|2',
  'en|Cost ($M)|1|2',
  'en|Timeout|30s|60s',
  'en|Model size|1 GB|2 GB',
  'fr|Durée|2 h|4 h',
  'fr|Taille en Go|1|2',
  'en|Mass in kg|1|2',
  'en|% of users|1|2',
  'en|Seconds|1|2',
  'en|Requests per second|1|2',
  'fr|Durée|1,5 s|3 s',
  'fr|Durée|1.5 s|3 s',
  'fr|Coût|625 €|1\u202F250\u00A0€',
  'fr|Coût (€)|500 milliards|1 billion',
  'de|Preis|1.250 €|2.500 €',
  'ja|割合|２０％|４０％',
])('draws the measurements %s', column => {
  expect(compileColumn(column)).toMatchObject(HALF)
})

it.each([
  'en|Users|600k|1.2M',
  'en|Pool|1 worker|2 workers',
  'en|Stable since|1.2|2.4',
  'en|Go|1.2|2.4',
  'en|Port(s)|40|80',
  'en|Response|202|404',
  'en|Due|3 May|6 May',
  'en|Day|3|6',
  'en|Years|1000|2000',
  'en|Decade|40s|80s',
  'en|Seat|2B|4B',
  'en|Heat|10 °C|20 °C',
  'en|Time|+50 ms|100 ms',
  'en|Cost|1.500 €|3 €',
  'fr|Début|9 h|18 h',
  'fr|Durée|1,500 s|3 s',
  'de|Preis|625 €|1.250 €',
])('draws %s only on request', column => {
  expect(compileColumn(column)).toMatchObject(MISSED)
  expect(compileColumn(column, REQUEST)).toMatchObject(HALF)
})

it.each([
  ...['10³', '10<sup>3</sup>', '$2^8$', '2ⁿ', '10^3', '1e3', '40¹', '1½', '101₂', '5!', '0x10', '1/2', '1:30', '3rd']
    .concat(['-5', '−5', '5–8', '5 ± 1', '>5', 'v1.2', '1.2.3', '0,125', '1,5', '~~90~~ 120', '1<br>200'])
    .map(cell => `en|Time (s)|${cell}|2`),
  'fr|Durée|1.250 s|0.950 s',
  'fr|Durée|1.250 s|2 s',
  'de|Zeit|1.250 s|0.950 s',
])('never draws %s, and warns on request', column => {
  expect(compileColumn(column)).toMatchObject(MISSED)
  expect(compileColumn(column, REQUEST)).toMatchObject({
    layout: 'table',
    warnings: [{ code: 'layout-not-suitable', message: expect.stringContaining("can't read") }],
  })
})

it.each(['5 min|30 s', '5 req/s|3 req/min', '5m|3M', '5 Mb|3 MB', '5 GB|3 GiB', '£5|€3', '5%|3', '0 s|0 s', '5 s'])(
  'never compares %s',
  cells => {
    for (const directive of ['', REQUEST])
      expect(compileColumn(`en|Cost|${cells}`, directive)).toMatchObject({ layout: 'table', warnings: [] })
  },
)

it.each([
  'Added in Go|1.9|1.30',
  'Version (min)|1.9|1.30',
  'HTTP status|40x|50x',
  'Model|5s|6s',
  'Rank by %|1|2',
  'From/To|1999|2004',
  'A/B|1|2',
  'Start (h)|0900|1400',
  'Time (min/sec)|1.30|1.59',
])('sees no unit in %s', column => {
  expect(compileColumn(`en|${column}`)).toMatchObject(MISSED)
})

it.each(['Cost (k€)|900|1.2M', 'Users (thousands)|900|1.2M', 'Time|~~5~~3 ms|6 ms', 'Version|1.9.x|1.30.x'])(
  'keeps the table %s even on request',
  column => {
    expect(compileColumn(`en|${column}`, REQUEST).layout).toBe('table')
  },
)

it('draws at most six rows, and a zero without a unit', () => {
  expect(compileColumn('en|Time (s)|1|2|3|4|5|6|7').layout).toBe('table')
  expect(compileColumn('en|Time|0|2 s').bars).toMatchObject({ shares: [0, 1] })
})

it('draws numbers in the notation of their language in proportion', async () => {
  const languages = fc.constantFrom('en', 'fr', 'de', 'es')
  const columns = fc.array(fc.integer({ min: 1, max: 80_000 }), { minLength: 2, maxLength: 4 })
  const property = fc.property(languages, columns, (language, eighths) => {
    const cells = eighths.map(value => `${(value / 8).toLocaleString(language)} s`)
    const shares = eighths.map(value => expect.closeTo(value / Math.max(...eighths), 3))
    expect(compileColumn([language, 'Time', ...cells].join('|'), REQUEST).bars).toMatchObject({ shares })
  })
  await fc.assert(property, { numRuns: 50 })
})

it('follows slide: layout, and needs it in an article', () => {
  const table = '| Step | Time |\n| - | - |\n| Read | 1 s |\n| Write | 2 s |'
  const getLayout = (body: string) => compile(`# A\n\n## B\n\n${body}`, { file: 'a.md' }).slides[1]?.layout
  expect(compileColumn('en|Time|1 s|2 s', '<!-- slide: layout table -->\n\n').layout).toBe('table')
  expect([table, REQUEST + table].map(getLayout)).toEqual(['table', 'bars'])
})

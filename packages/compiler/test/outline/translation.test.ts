import { expect, it } from 'vitest'
import { compileFile } from '../helpers/outline-fixtures.ts'

function check(articleLanguage: string, text: string, language: string, slide: string) {
  const article = `---\ntitle: T\nlang: ${articleLanguage}\n---\n\n## Cache\n\n${text}\n`
  const outline = `---\nsource: builds.md\nlang: ${language}\n---\n\n## Cache\n<!-- from: "Cache" -->\n\n${slide}\n`
  return compileFile(outline, article)
}

const listCodes = (...args: Parameters<typeof check>) => check(...args).warnings.map(({ code }) => code)

it.each([
  ['3.5 minutes', 'es', '3,5 minutos', '3,5 horas'],
  ['1,200 bikes', 'es', '1.200 bicis', '1,200 bicis'],
  ['the 1970s', 'es', 'los años 70', 'los años 80'],
  ['3 billion', 'es', '3 mil millones', '3 billones'],
  ['1 billion', 'es', 'mil millones', '2.000 millones'],
  ['35 minutes', 'es', 'treinta y cinco minutos', 'cinco minutos'],
  ['half of 85', 'es', 'el 50 % de 85', 'la mitad de 850'],
  ['six vans', 'es', 'seis furgonetas', 'siete furgonetas'],
  ['$2.5B', 'de', '2,5 Mrd. $', '2,5 Mio. $'],
  ['2 trillion', 'de', '2 Billionen', '2 Milliarden'],
  ['25 people', 'de', 'fünfundzwanzig Leute', '52 Leute'],
  ['April 14, 2026 at 3 pm', 'de', 'am 14.04.2026 um 15:00', 'am 14.05.2026'],
  ['12,000', 'de-CH', '12’000', '21’000'],
  ['€4,500 at 8:30', 'fr', '4\u202F500 € à 8h30', '4 500 $'],
  ['the 19th century', 'fr', 'le XIXe siècle', 'le 18e siècle'],
  ['120 million', 'ja', '1億2000万', '1200万'],
  ['20 to 30 million', 'ja', '2000万〜3千万', '200万'],
  ['twice a day in April', 'ja', '4月は1日2回', '5月'],
  ['12 weeks in the 1970s', 'ja', '1970年代の12週間', '12日'],
  ['1.5 million in 14 minutes', 'pl', '1,5 mln w 14 minut', '14 godzin'],
  ['5 vans', 'pl', 'pięć furgonetek', '6 furgonetek'],
  ['5 million', 'ru', 'о 5 миллионах', '5 миллиардов'],
  ['120,000', 'hi', '1,20,000', '12 लाख'],
  ['5 kilometres', 'zh', '5千米', '6千米'],
])('compares "%s" with %s in both directions', (english, language, right, wrong) => {
  expect(listCodes('en', english, language, right)).toEqual([])
  expect(listCodes(language, right, 'en', english)).toEqual([])
  expect(listCodes('en', english, language, wrong)).toEqual(['number-not-in-source'])
})

it('lists names and quotations in one notice', () => {
  const deck = check('en', 'Japan and the EU said "at last".', 'es', 'En Japón y la UE: «por fin»')

  expect(deck.warnings).toEqual([])
  expect(deck.notices.filter(({ code }) => code === 'translation-not-checked')).toMatchObject([
    { message: expect.stringContaining('"UE", "Japón", the quotation "por fin"') },
  ])
  expect(deck.text).toContain('articleLang: en')
})

it.each(['Usa min_age', 'Usa `TTL`', '[Guía](https://example.org/x)', '```sh\nrm cache\n```'])(
  'still checks %j',
  slide => {
    expect(listCodes('en', 'Set max_age.', 'es', slide)).toHaveLength(1)
  },
)

it('takes neither a regional variant nor an undetected language for a translation', () => {
  expect(listCodes('en', 'Made in Japan.', 'en-GB', 'Made in China')).toEqual(['name-not-in-source'])
  expect(listCodes('', 'Czekamy 3,5 minuty w Gdyni.', 'pl', 'Czekamy 3,5 minuty w Sopocie')).toEqual([
    'name-not-in-source',
  ])
})

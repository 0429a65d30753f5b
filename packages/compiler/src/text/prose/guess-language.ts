/** Scripts that identify a language, with the letters that distinguish languages sharing a script. */
const scripts: { script: RegExp; language: string; others?: [letters: RegExp, language: string][] }[] = [
  { script: /\p{Script=Hebrew}/gu, language: 'he' },
  {
    script: /\p{Script=Arabic}/gu,
    language: 'ar',
    others: [
      [/[ٹڈڑے]/, 'ur'],
      [/[پچژگ]/, 'fa'],
    ],
  },
  { script: /[\p{Script=Hiragana}\p{Script=Katakana}]/gu, language: 'ja' },
  { script: /\p{Script=Hangul}/gu, language: 'ko' },
  { script: /\p{Script=Han}/gu, language: 'zh' },
  { script: /\p{Script=Cyrillic}/gu, language: 'ru', others: [[/[їєґ]/i, 'uk']] },
  { script: /\p{Script=Greek}/gu, language: 'el' },
  { script: /\p{Script=Thai}/gu, language: 'th' },
  { script: /\p{Script=Devanagari}/gu, language: 'hi' },
]

/** Share of letters needed to identify a script. It is low because Latin names and terms are common. */
const MIN_SCRIPT_SHARE = 0.2

/** Stop words of languages written in Latin script. */
const stopWords = Object.entries({
  en: 'the and of to is in that for with you this are it on as be or can we from',
  fr: 'le la les des est une un dans pour que qui sur avec pas vous nous cette du et il',
  de: 'der die das und ist nicht ein eine mit für auf den von wir sie wird dem im zu es',
  es: 'el los las una un que para con por del es como más este se lo en y la su',
  it: 'il gli che per una un con del della sono è non più questo di si le i da nel',
  pt: 'os uma um que para com não do da em é mais você são no na se por ao as',
  nl: 'het een van en dat niet voor met zijn op je wordt de is te ook in we die deze',
}).map(([language, words]) => ({ language, words: new Set(words.split(' ')) }))
/** Minimum number of distinct stop words, and minimum ratio over the runner-up language. */
const THRESHOLDS = { words: 5, lead: 1.3 }

/**
 * Guesses a text's language from its script or, for Latin script, its stop words.
 * @param text the text without code
 * @returns a BCP 47 tag, or undefined if the result is inconclusive
 */
export function guessLanguage(text: string): string | undefined {
  const sample = text.slice(0, 20_000)
  return guessFromScript(sample) ?? guessFromStopWords(sample)
}

function guessFromStopWords(sample: string): string | undefined {
  const all = sample.toLowerCase().match(/\p{L}+/gu) ?? []
  const found = stopWords
    .map(({ language, words }) => {
      const known = all.filter(word => words.has(word))
      return { language, count: known.length, isEnough: new Set(known).size >= THRESHOLDS.words }
    })
    .toSorted((a, b) => b.count - a.count)
  const [best, next] = found
  return best!.isEnough && best!.count > next!.count * THRESHOLDS.lead ? best!.language : undefined
}

function guessFromScript(sample: string): string | undefined {
  const letters = sample.match(/\p{L}/gu)?.length ?? 0
  const found = scripts.find(({ script }) => (sample.match(script)?.length ?? 0) > letters * MIN_SCRIPT_SHARE)
  // An occasional letter may come from a name.
  return (
    found &&
    (found.others?.find(
      ([pattern]) => (sample.match(new RegExp(pattern, `${pattern.flags}g`))?.length ?? 0) > letters * 0.005,
    )?.[1] ??
      found.language)
  )
}

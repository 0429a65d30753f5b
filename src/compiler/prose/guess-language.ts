/** Scripts that tell the language of a text, with the letters by which some of the languages differ that share one. */
const scripts: { script: RegExp, language: string, others?: [letters: RegExp, language: string][] }[] = [
  { script: /\p{Script=Hebrew}/gu, language: 'he' },
  { script: /\p{Script=Arabic}/gu, language: 'ar', others: [[/[ٹڈڑے]/, 'ur'], [/[پچژگ]/, 'fa']] },
  { script: /[\p{Script=Hiragana}\p{Script=Katakana}]/gu, language: 'ja' },
  { script: /\p{Script=Hangul}/gu, language: 'ko' },
  { script: /\p{Script=Han}/gu, language: 'zh' },
  { script: /\p{Script=Cyrillic}/gu, language: 'ru', others: [[/[їєґ]/i, 'uk']] },
  { script: /\p{Script=Greek}/gu, language: 'el' },
  { script: /\p{Script=Thai}/gu, language: 'th' },
  { script: /\p{Script=Devanagari}/gu, language: 'hi' },
]

/** Share of a text's letters from which on a script tells its language: names and terms in Latin letters are many. */
const LEAST = 0.2

/** Small words that hardly a paragraph does without, of languages that share the Latin letters. */
const smallWords = Object.entries({
  en: 'the and of to is in that for with you this are it on as be or can we from',
  fr: 'le la les des est une un dans pour que qui sur avec pas vous nous cette du et il',
  de: 'der die das und ist nicht ein eine mit für auf den von wir sie wird dem im zu es',
  es: 'el los las una un que para con por del es como más este se lo en y la su',
  it: 'il gli che per una un con del della sono è non più questo di si le i da nel',
  pt: 'os uma um que para com não do da em é mais você são no na se por ao as',
  nl: 'het een van en dat niet voor met zijn op je wordt de is te ook in we die deze',
}).map(([language, words]) => ({ language, words: new Set(words.split(' ')) }))
/** How many different ones a text must have, and how much more often than those of another language. */
const enough = { words: 5, lead: 1.3 }

/**
 * The language of a text whose author doesn't say it, by its script or, in Latin letters, by its small words.
 * @param text without its code
 * @returns its BCP 47 tag; nothing where neither tells it
 */
export function guessLanguage(text: string): string | undefined {
  const sample = text.slice(0, 20_000)
  return languageOfScript(sample) ?? languageOfWords(sample)
}

function languageOfWords(sample: string): string | undefined {
  const all = sample.toLowerCase().match(/\p{L}+/gu) ?? []
  const found = smallWords.map(({ language, words }) => {
    const known = all.filter(word => words.has(word))
    return { language, count: known.length, isEnough: new Set(known).size >= enough.words }
  }).toSorted((a, b) => b.count - a.count)
  const [best, next] = found
  return best!.isEnough && best!.count > next!.count * enough.lead ? best!.language : undefined
}

function languageOfScript(sample: string): string | undefined {
  const letters = sample.match(/\p{L}/gu)?.length ?? 0
  const found = scripts.find(({ script }) => (sample.match(script)?.length ?? 0) > letters * LEAST)
  // A letter now and then may be a name's.
  return found
    && (found.others?.find(
      ([own]) => (sample.match(new RegExp(own, `${own.flags}g`))?.length ?? 0) > letters * 0.005,
    )?.[1]
    ?? found.language)
}

/** The labels of a list of pros and of a list of cons. */

export const prosLabels = {
  en: 'pro, pros, advantages, benefits, strengths, upsides, good, do, dos, for, what worked, what went well',
  fr: 'avantages, pour, points forts, forces',
  de: 'vorteile, stärken, dafür',
  es: 'ventajas, a favor',
  it: 'vantaggi',
  pt: 'prós, vantagens',
  nl: 'voordelen',
  ru: 'плюсы, преимущества',
  zh: '优点, 優點, 优势',
  ja: 'メリット, 長所, 利点',
  ko: '장점',
  ar: 'المزايا, الإيجابيات',
  he: 'יתרונות',
}

export const consLabels = {
  en: `con, cons, disadvantages, drawbacks, weaknesses, downsides, costs, risks, limitations, bad, don't, don'ts,
    against, what didn't, what didn't work, what went wrong`,
  fr: 'inconvénients, contre, points faibles, faiblesses, limites',
  de: 'nachteile, schwächen, contra, kontra, dagegen',
  es: 'contras, desventajas, inconvenientes, en contra',
  it: 'contro, svantaggi',
  pt: 'desvantagens',
  nl: 'nadelen',
  ru: 'минусы, недостатки',
  zh: '缺点, 缺點, 劣势',
  ja: 'デメリット, 短所, 欠点',
  ko: '단점',
  ar: 'العيوب, السلبيات',
  he: 'חסרונות',
}

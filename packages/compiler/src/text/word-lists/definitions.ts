/** Word lists for finding the sentence that defines a term. */

/** They follow the term: "A pod is a…". */
export const definingVerbs = {
  en: `is a, is an, is the, are the, is when, is how, is simply, is defined, are defined, is called, refers to, refer to,
    means, denotes, describes, measures, stands for, consists of`,
  fr: `est un, est une, est le, est la, est l'~, sont des, sont les, est défini, est définie, se définit, désigne,
    désignent, signifie, consiste, correspond`,
  de: 'ist ein, ist eine, ist der, ist die, ist das, sind die, ist definiert, bezeichnet, bedeutet, versteht man, genannt',
  es: 'es un, es una, es el, es la, son los, son las, se define, se refiere, significa, designa, consiste',
}

/** They precede the term: "This is called a pod." */
export const namingVerbs = {
  en: 'called, termed, known as, referred to as, call this, call it, call them, we define, the term',
  fr: `appelle, appellent, appelle cela, appelons, appelé, appelée, appelés, appelées, nomme, on parle de, on définit,
    entend par, le terme`,
  de: 'nennt man, nennen wir, heißt, heißen, bezeichnet man als, spricht man von, sogenannt~, der Begriff',
  es: 'se llama, llamamos, llamado, llamada, se denomina, se conoce como, definimos, se entiende por, el término',
}

export const articles = {
  en: 'a, an, the',
  fr: 'le, la, les, un, une, des',
  de: 'der, die, das, den, ein, eine, einen',
  es: 'el, la, los, las, un, una',
}

/** They start a complement between a term and its verb: "The resolution of a scale is the…". */
export const complementOpenings = {
  en: 'of',
  fr: "de, du, des, d'~",
  de: 'von, der, des, einer, eines',
  es: 'de, del',
}

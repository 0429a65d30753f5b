/** Word lists for deciding where a passage goes on. They add to those in sentences.ts. */

/** Openings that limit or contradict the text before them. */
export const contrastOpenings = {
  en: `but, however, yet, though, still, instead, nevertheless, nonetheless, unfortunately, fortunately, that said,
    that being said, even so, even then, despite this, despite that, on the other hand, on the contrary, in contrast,
    by contrast, conversely, otherwise, except`,
  fr: `mais, or, cependant, pourtant, toutefois, néanmoins, en revanche, par contre, au contraire, à l'inverse, sinon,
    malheureusement, heureusement, cela dit, ceci dit, sauf`,
  de: 'aber, doch, jedoch, allerdings, dennoch, trotzdem, dagegen, hingegen, andererseits, stattdessen, leider',
  es: 'pero, sin embargo, no obstante, en cambio, por el contrario, por otro lado, aun así, lamentablemente',
}

/** The same, anywhere in a sentence: "The paper, however, would cover a field." */
export const contrastAdverbs = {
  en: 'however, nevertheless, nonetheless, on the other hand',
  fr: 'cependant, pourtant, toutefois, néanmoins, en revanche',
  de: 'jedoch, allerdings, dennoch, hingegen',
  es: 'sin embargo, no obstante',
}

/** Words that point back if they are among a sentence's first few. */
export const pointingWords = {
  en: `this, these, those, they, them, their, its, such, both, also, another, the latter, the former, the same, the other,
    do that, do so, doing so, of that, for that, with that, after that, therefore`,
  fr: `ce, cet, ces, cette, cela, ceci, ça, c'est, celui, celle, celles, ceux, leur, leurs, autre, aussi, également, donc,
    ainsi, alors`,
  de: 'dies~, dabei, dazu, dafür, damit, dadurch, daher, auch',
  es: 'esta, este, esto, estas, estos, ese, esa, eso, ello, también, otro, otra',
}

/** Openings that draw a conclusion, or take the next step. */
export const sequenceOpenings = {
  en: `that, it, he, she, and, or, so, then, thus, second, secondly, third, the first, the second, the third, to see why,
    as you can see, as we can see, note how, notice, here, for example, in fact, indeed`,
  fr: `il, ils, elle, elles, et, puis, ensuite, en effet, c'est pourquoi, deuxièmement, le premier, la première,
    le second, la seconde, le deuxième, la deuxième`,
  de: 'das heißt, und, dann, also, zweitens',
  es: 'y, entonces, así, luego, por eso, por ejemplo',
}

/** Phrases whose pointing word needs no earlier text. */
export const selfContainedPhrases = {
  en: `this article, this post, this blog, this section, this chapter, this guide, this tutorial, this lesson,
    this episode, this page, this document, this proposal, this talk, this year, this week, like this, these days`,
  fr: `cet article, ce billet, ce chapitre, cette section, ce guide, ce tutoriel, cette page, ce document, ce cours,
    ce que, ce qui, il y a, il faut, il existe, il arrive, il s'agit, il suffit`,
  de: 'diesem Artikel, dieser Artikel, diesem Kapitel, diesem Abschnitt, diesem Beitrag',
  es: 'este artículo, este capítulo, esta sección, esta guía, este tutorial',
}

/** Words that announce what code produced. */
export const resultWords = {
  en: 'output~, result~, print~, return~, give~, yield~, produce~, response, get, see',
  fr: 'sortie, résultat~, affich~, renvoie, retourne, donne, produit, réponse, obt~',
  de: 'Ausgabe, Ergebnis, ergibt, liefert, Antwort',
  es: 'salida, resultado~, muestra, devuelve, respuesta',
}

/** Last words of a lead-in that announces statements, and not things. */
export const statementLeadIns = {
  en: `that, because, since, if, when, whenever, unless, whether, why, how, where, then, so, thus, hence, therefore, see,
    seen, say, says, show, shows, note, notice, observe, find, found, know, learn, learned, conclude, assume, suppose,
    remember, recall, in mind, mean, means, imply, implies, it follows, hold, holds, true, happens,
    tells us, in other words, in short`,
  fr: `que, car, puisque, si, quand, lorsque, pourquoi, comment, alors, donc, ainsi, voit, voyons, voir, constat~, observe,
    observons, observer, remarque, remarquons, remarquer, notons, notez, conclut, conclure, déduit, déduire, signifie,
    montre, autrement dit`,
  de: `dass, weil, denn, da, wenn, falls, ob, warum, dann, also, somit, daher, gilt, folgt, sehen, sieht, erkennen, erkennt,
    zeigt, feststellen, fest, beobachten, beachte, beachten, bedeutet, heißt, ergibt, schließen`,
  es: `que, porque, pues, si, cuando, por qué, cómo, entonces, por lo tanto, ver, vemos, ve, observa, observamos, observar,
    notar, concluimos, concluir, deduce, cumple, significa, muestra, es decir`,
}

/** Words that can follow those: "we can see the following:". */
export const statementObjects = {
  en: 'the following, this, here',
  fr: 'ce qui suit, ceci',
  de: 'Folgendes, wir, man, sich, Sie',
  es: 'lo siguiente, esto',
}

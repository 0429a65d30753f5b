/** Word lists for deciding whether a sentence needs the previous one. */

/** Words that refer back if they are among a sentence's first four. */
export const backReferences = {
  en: 'this, these, those, it, its, they, them, their, such, also, here',
  fr: 'ce, ces, cette, cela, ça',
  de: 'dies~',
  es: 'esta, este, esto, estas, estos',
}

/** Openings that continue the previous sentence. */
export const dependentOpenings = {
  en: 'that, he, she, but, and, so, then, however, instead, thus, therefore, otherwise, another, for example',
  fr: 'il, ils, elle, elles, mais, donc',
  de: 'aber',
  es: 'pero',
}

/** Openings that the audience can't follow without the previous sentence. The web editor flags such slides. */
export const contextDependentOpenings = {
  en: 'but, however, therefore, instead, furthermore, moreover, second, third, finally, thus, these',
  fr: `mais, cependant, pourtant, toutefois, en revanche, au contraire, c'est pourquoi, ensuite, deuxièmement`,
  de: 'aber, dagegen, außerdem, deshalb, stattdessen, zweitens',
  es: 'pero, sin embargo, en cambio, además, por lo tanto',
}

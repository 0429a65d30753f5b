/** Word lists for deciding whether a sentence needs the previous one. */

/** Words that refer back if they are among a sentence's first four. */
export const backReferences = {
  en: 'this, these, those, it, its, they, them, their, such, also, here',
  fr: 'ce, ces, cette, cela, ça',
  de: 'dies~',
  es: 'esta, este, esto, estas, estos',
}

/** Phrases that point to the previous sentence from anywhere in their own. */
export const backPhrases = {
  en: `in this case, in that case, in these cases, in those cases, in such cases, in such a case, in which case,
    in this situation, in that situation, in this mode, in that mode, with this option, with that option, this way, that way`,
  fr: 'dans ce cas, dans ces cas, de cette façon, de cette manière',
  de: 'in diesem Fall, in diesen Fällen, auf diese Weise',
  es: 'en este caso, en ese caso, en estos casos, de esta forma, de esta manera',
}

/** Openings that continue the previous sentence. */
export const dependentOpenings = {
  en: 'that, he, she, but, and, so, then, however, instead, thus, therefore, otherwise, another, for example',
  fr: 'il, ils, elle, elles, mais, donc',
  de: 'aber',
  es: 'pero',
}

/** Openings that compare a sentence with the previous one, or add to it. */
export const linkingAdverbs = {
  en: `similarly, likewise, conversely, analogously, in the same way, in contrast, by contrast, on the other hand,
    on the contrary, alternatively, moreover, furthermore, additionally, in addition, consequently, as a result, hence,
    nevertheless, nonetheless, in other words, for instance`,
  fr: `de même, de la même façon, de la même manière, inversement, à l'inverse, en revanche, au contraire, par contre,
    de plus, en outre, par ailleurs, par conséquent, cependant, toutefois, néanmoins, autrement dit, par exemple`,
  de: 'ebenso, umgekehrt, dagegen, andererseits, außerdem, zudem, folglich, deshalb, trotzdem',
  es: 'del mismo modo, de igual manera, igualmente, asimismo, en cambio, por otro lado, además, por lo tanto, sin embargo',
}

/** Openings that the audience can't follow without the previous sentence. The web editor flags such slides. */
export const contextDependentOpenings = {
  en: 'but, however, therefore, instead, furthermore, moreover, second, third, finally, thus, these',
  fr: `mais, cependant, pourtant, toutefois, en revanche, au contraire, c'est pourquoi, ensuite, deuxièmement`,
  de: 'aber, dagegen, außerdem, deshalb, stattdessen, zweitens',
  es: 'pero, sin embargo, en cambio, además, por lo tanto',
}

/** Word lists for finding clause boundaries. */

/** After a comma, these words show that the preceding clause can stand alone. */
export const continuationWords = {
  en: 'and, but, so, or, which, who, whom, whose, where, while, because, since, as, then',
  fr: 'et, mais, donc, ou, où, qui, que, dont, car, puis, parce, puisque, tandis, alors',
}

/** After these openings, the main clause only comes after the comma. */
export const leadingSubordinators = {
  en: 'if, when, whenever, while, as, because, since, once, although, though, unless, until, before, after',
  fr: `si, s'il, quand, lorsque, lorsqu, comme, dès, tant, puisque, bien, pendant, avant, après, à moins, une fois`,
}

/** A long sentence can be truncated before these words. */
export const clauseStarters = {
  en: 'and, but, because, after, before, which, while, when, so that, as well as',
  fr: 'et, mais, qui, parce que, afin, que',
  de: 'und, aber, weil, nachdem, bevor, dass, wobei',
  es: 'y, pero, porque, que',
}

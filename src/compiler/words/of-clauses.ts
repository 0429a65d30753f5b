/** Words by which the compiler knows where a clause begins, and whether it needs the one before. */

/** They join a sentence to the one before it, and it can do without them. */
export const linking = {
  en: `and, but, so, or, yet, also, too, then, next, now, again, still, finally, lastly, last, instead, rather, however,
    moreover, furthermore, additionally, besides, in addition, otherwise, therefore, thus, hence, consequently,
    accordingly, as a result, as a consequence, similarly, likewise, conversely, nevertheless, nonetheless, meanwhile,
    that said, on the one hand, on the other hand, by contrast, in contrast, for this reason, for that reason,
    because of this, because of that, first, firstly, second, secondly, third, thirdly, fourth, fourthly, fifth,
    fifthly, in turn, in other words, after this, after that`,
  fr: `et, mais, donc, ainsi, enfin, ensuite, puis, aussi, cependant, toutefois, néanmoins, en revanche, au contraire,
    à l'inverse, de plus, par ailleurs, en outre, par conséquent, dès lors, d'abord, premièrement, deuxièmement,
    troisièmement, en effet, c'est pourquoi, du coup`,
  es: 'pero, además, sin embargo, por lo tanto, entonces, luego, por último',
  it: 'ma, inoltre, quindi, tuttavia, infine',
  pt: 'mas, além disso, portanto, no entanto, por fim',
}

/** What can begin a sentence behind those. German turns it round, and is left alone. */
export const beginnings = {
  en: 'the, a, an, we, you, i, it, they, he, she, there, all, each, every, some, many, most, no, our, your',
  fr: `le, la, les, l', un, une, des, nous, vous, on, il, ils, elle, elles`,
  es: 'el, los, las, una',
}

/** They stand for somebody of the sentence before, whatever follows. */
export const persons = {
  en: 'they, he, she',
  fr: 'ils, elles',
}

/** They stand for a thing of the sentence before if a verb follows. "It is easy to see" has none. */
export const pointers = {
  en: 'these, those, this, that, both',
  fr: 'il, elle, cela, ceci, celui-ci, celle-ci, ceux-ci',
}

/** Such verbs, and what stands before one. */
export const afterPointers = {
  en: `is, are, was, were, has, have, had, can, could, will, would, may, might, must, should, does, do, did, mean,
    means, allow, allows, make, makes, give, gives, need, needs, let, lets, also, only, all, both, turn out, turns out`,
  fr: 'sont, est, ont, a, permet~, peut~, peuv~, peux, doit, doiv~, dois, fai~, font',
}

/** A thought goes on with them after a comma: what stands before them can be said alone. */
export const goingOn = {
  en: 'and, but, so, or, which, who, whom, whose, where, while, because, since, as, then',
  fr: 'et, mais, donc, ou, où, qui, que, dont, car, puis, parce, puisque, tandis, alors',
}

/** A sentence that begins with them has its thought only after the comma. */
export const waiting = {
  en: 'if, when, whenever, while, as, because, since, once, although, though, unless, until, before, after',
  fr: `si, s'il, quand, lorsque, lorsqu, comme, dès, tant, puisque, bien, pendant, avant, après, à moins, une fois`,
}

/** They begin another clause, before which a long sentence may be left. */
export const pauses = {
  en: 'and, but, because, after, before, which, while, when, so that, as well as',
  fr: 'et, mais, qui, parce que, afin, que',
  de: 'und, aber, weil, nachdem, bevor, dass, wobei',
  es: 'y, pero, porque, que',
}

/** They say of what a sentence speaks: "For pods without a limit, …". */
export const beforeTopics = {
  en: 'for, with, in, on, about, regarding',
  fr: 'pour, avec, dans',
  de: 'für, bei, mit',
  es: 'para, con',
}

/** What is no such topic: "In fact, …". */
export const noTopics = {
  en: `other words, general, particular, addition, fact, short, summary, contrast, turn, practice, this, that, these,
    those, example, instance, now, the one hand, the other hand`,
}

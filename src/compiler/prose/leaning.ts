/** Words that join a sentence to the one before it, and that it can do without. */
const joints = [
  // English
  'and|but|so|or|yet|also|too|then|next|now|again|still|finally|lastly|last|instead|rather|however|moreover|furthermore|additionally|besides',
  'in addition|otherwise|therefore|thus|hence|consequently|accordingly|as '
  + 'a (?:result|consequence)|similarly|likewise|conversely|nevertheless',
  'nonetheless|meanwhile|that said|on the (?:one|other) hand|by '
  + 'contrast|in contrast|for (?:this|that) reason|because of (?:this|that)',
  'first(?:ly)?|second(?:ly)?|third(?:ly)?|fourth(?:ly)?|fifth(?:ly)?|in (?:turn|other words)|after (?:this|that)',
  // French
  'et|mais|donc|ainsi|enfin|ensuite|puis|aussi|cependant|toutefois|néanmoins|en '
  + 'revanche|au contraire|à l[’\']inverse|de plus|par ailleurs|en outre',
  'par conséquent|dès lors|d[’\']abord|premièrement|deuxièmement|troisièmement|en effet|c[’\']est pourquoi|du coup',
  // Spanish, Italian, Portuguese
  'pero|además|sin embargo|por lo tanto|entonces|luego|por '
  + 'último|ma|inoltre|quindi|tuttavia|infine|mas|além disso|portanto|no entanto|por fim',
]
/** Behind them goes on what can begin a sentence; German turns it round, and is left alone. */
const openings = 'the|an?|we|you|i|it|they|he|she|there|all|each|every|some|many|most|no|our|your|le|la|les|l[’\']|un|une|des|nous|vous|on|il|ils|elle|elles|el|los|las|una'
const RE_JOINT = new RegExp(`^(?:(?:${joints.join('|')})(?:\\s*,\\s+|\\s+(?=(?:${openings})(?:\\s|$))))+`, 'i')

/** A subject that stands in the sentence before. "It is easy to see" has none. */
const VERBS = 'is|are|was|were|has|have|had|can|could|will|would|may|might|must|should|does|do|did|means?|allows?|makes?|gives?|needs?|lets?|also|only|all|both|turns? out'
const RE_PRONOUN = new RegExp(
  `^(?:(?:they|he|she|these|those|this|that|both|ils?|elles?|cela|ceci|celui-ci|celle-ci|ceux-ci)\\s(?:${VERBS}|sont|est|ont|a|permet\\w*|peu\\w+|doi\\w+|fai\\w*|font)\\b|(?:they|he|she|ils|elles)\\s|the (?:former|latter)\\b)`,
  'i',
)
/** "Les deux consistent à …": in French a verb tells it from "Les deux codes". */
const RE_BOTH = /^(?:les|tou(?:te)?s) deux (?:\p{L}+ent|[sfv]?ont)\s/iu
const RE_NO_SUBJECT = /^il (?:est|faut|y a|suffit|s[’']agit|convient|vaut|se peut|ne)\b/i

/** How much of a sentence only joins it to the one before. */
export function jointOf(sentence: string): number {
  return RE_JOINT.exec(sentence)?.[0].length ?? 0
}

/** Whether a sentence speaks of something by a word that stands for it, as "They let …" does. */
export function speaksOfAnother(sentence: string): boolean {
  const words = sentence.slice(jointOf(sentence))
  return RE_BOTH.test(words) || (RE_PRONOUN.test(words) && !RE_NO_SUBJECT.test(words))
}

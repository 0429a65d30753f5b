const HEDGES = [
  'up to|about|around|roughly|approx(?:imately|\\.)?|almost|nearly|only|(?:just |well )?(?:over|under)|above|below',
  'at (?:least|most)|(?:more|less|fewer) than|as (?:much|many|little|few) as',
  "jusqu['’]à|environ|presque|(?:près|plus|moins) de|au (?:moins|plus)",
  'bis zu|etwa|rund|ca\\.|fast|knapp|über|unter|(?:mehr|weniger) als|mindestens|höchstens',
  'hasta|casi|un[oa]s|(?:más|menos|cerca) de|al menos|alrededor de|aproximadamente',
  'fino a|circa|quasi|oltre|(?:più|meno) di|almeno',
  'até|quase|mais de|pelo menos',
  'ongeveer|bijna|ruim|(?:meer|minder) dan|minstens',
  'około|ponad|prawie|около|более|менее|почти|свыше',
]

/** The words before a number that make it an estimate or a limit, with the space after them. */
export const RE_HEDGE = new RegExp(`^(?:(?:${HEDGES.join('|')})\\s+|(?:約|约|最大|最多|至少|超过)\\s*)`, 'iu')

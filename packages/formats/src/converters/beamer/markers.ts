/** Unicode noncharacters that carry Beamer's commands through pandoc. As text, they are valid wherever a command is. */

/** What follows appears on a later click. */
export const PAUSE = '\uFDED'
export const TABLE_OF_CONTENTS = '\uFDEE'

export const RE_MARKERS: RegExp = new RegExp(`[${PAUSE}${TABLE_OF_CONTENTS}]`, 'g')

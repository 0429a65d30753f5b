import type { MembersPlan } from '../inside/members.ts'

/**
 * px. Three logs beside each other's names need more than other scenes;
 * their words are a little smaller on a phone for it.
 */
export const membersWidth = 456

/**
 * The API server above, with what it was told in one line;
 * below it etcd's members, with room between them for what they say to each other.
 */
export const membersBelow: MembersPlan = {
  rows: [120, 244, 368],
  signWidth: 108,
  left: 112,
  step: 69,
  api: { x: 0, y: 0, w: membersWidth, h: 66, nameY: 20 },
  told: at => ({ x: 12 + at * 92, y: 54, isLong: true }),
  waits: { x: 112, y: 56 },
  count: { y: 424, end: membersWidth },
}

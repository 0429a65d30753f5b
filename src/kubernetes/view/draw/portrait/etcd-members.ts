import type { EtcdMembersLayout } from '../internals/etcd-members.ts'

/**
 * In px. Logs beside their members' names need more width than other scenes, so their text is slightly smaller on a
 * phone.
 */
export const membersWidth = 456

/** The API server and its responses on top, and etcd's members below with room for their messages. */
export const PORTRAIT_MEMBERS_LAYOUT: EtcdMembersLayout = {
  rows: [120, 244, 368],
  signWidth: 108,
  left: 112,
  step: 69,
  api: { x: 0, y: 0, w: membersWidth, h: 66, nameY: 20 },
  getResponsePosition: at => ({ x: 12 + at * 92, y: 54, isLong: true }),
  waits: { x: 112, y: 56 },
  count: { y: 424, end: membersWidth },
}

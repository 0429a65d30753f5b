import type { EtcdMembersLayout } from '../internals/etcd-members.ts'
import { logWidth } from './drawing-helpers.ts'

/** The API server and its responses on top, and etcd's members below with room for their messages. */
export const PORTRAIT_MEMBERS_LAYOUT: EtcdMembersLayout = {
  rows: [120, 244, 368],
  signWidth: 108,
  left: 112,
  step: 69,
  api: { x: 0, y: 0, w: logWidth, h: 66, nameY: 20 },
  getResponsePosition: at => ({ x: 12 + at * 92, y: 54, isLong: true }),
  waits: { x: 112, y: 56 },
  count: { y: 424, end: logWidth },
}

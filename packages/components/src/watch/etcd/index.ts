/** A watch on etcd itself: etcdctl writes to an empty store, and the clients watch keys or prefixes. */
import type { EtcdInput } from './etcd-input.ts'
import type { EtcdRecording } from './recording-types.ts'

export type { EtcdInput } from './etcd-input.ts'
export { isEtcdInput, readEtcdInput } from './etcd-input.ts'
export type { EtcdRecording } from './recording-types.ts'
export { showEtcdWrites } from './show-etcd-writes.ts'

/** @throws SceneInputError */
export async function recordEtcdWrites(input: EtcdInput): Promise<EtcdRecording> {
  // Imported on demand, because other watches don't need etcdctl.
  const { recordCommands } = await import('./record-commands.ts')
  return recordCommands(input)
}

import type { PropType } from 'vue'
import type { PrebuiltScene } from '#scenes/frames'
import type { EtcdWatcherInput } from '../etcd/etcd-input.ts'
import type { WatchedResource, WatcherInput } from './watch-input.ts'

/** The props of `<EtcdWatch>` that make up its scene's input. */
export const WATCH_PROPS = {
  /**
   * One to four clients, each with a `name` and optionally a `resource`, a `namespace`, a `labelSelector`, a
   * `fieldSelector` and the writes during which it is `offline`. To watch etcd itself, each has a `key` or a
   * `prefix` instead, and optionally a `fromRevision`.
   */
  watchers: Array as PropType<WatcherInput[] | EtcdWatcherInput[]>,
  /** Commands that run before the watches open, and aren't shown. */
  setup: Array as PropType<string[]>,
  /** Up to six commands for the cluster, such as kubectl, or twelve for etcdctl. One that fails starts with `! `. */
  writes: Array as PropType<string[]>,
  /** What the watchers watch unless they name their own, such as `endpointslices`. Defaults to `pods`. */
  resource: String as PropType<WatchedResource>,
  /**
   * The paths of the files that the commands read, relative to the slide. They are read at build time, and aren't
   * published. An object with YAML by file name works too.
   */
  files: [Array, Object] as PropType<string[] | Record<string, string>>,
  /** @internal */
  prebuilt: Object as PropType<PrebuiltScene>,
}

/** The props that an author writes. */
export const WATCH_FIELDS = (Object.keys(WATCH_PROPS) as (keyof typeof WATCH_PROPS)[]).filter(
  name => name !== 'prebuilt',
)

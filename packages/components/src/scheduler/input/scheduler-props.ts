import type { PropType } from 'vue'
import type { PrebuiltScene } from '#scenes/frames'
import type { NodeInput, PodInput, RunningPodInput } from './cluster-input.ts'

/** A Kubernetes object, or a List of them. A string is the path of its file, or its YAML. */
interface Manifest {
  kind: string
  [field: string]: unknown
}

/** The props of `<SchedulerDecision>` that make up its scene's input. */
export const SCHEDULER_PROPS = {
  /**
   * Up to 50 nodes, such as a file with the output of `kubectl get nodes -o yaml`. The slide draws five, including the
   * winner. The short form has `name`, `cpu` and `memory`, and optionally `requested`, `taints`, `labels` and resources
   * such as `nvidia.com/gpu`. Defaults to snippets/nodes.yaml.
   */
  nodes: [String, Object, Array] as PropType<string | Manifest | (string | Manifest | NodeInput)[]>,
  /**
   * The Pod or workload to schedule, or the path of its file. The short form has any of `name`, `cpu`,
   * `memory`, other resources, `labels`, `priority`, `tolerations`, `nodeSelector`, `affinity` and
   * `topologySpreadConstraints`. Defaults to the requests in snippets/web.yaml.
   */
  pod: [String, Object, Array] as PropType<string | Manifest | PodInput | (string | Manifest)[]>,
  /**
   * The pods and workloads that already run, such as the output of `kubectl get all -A -o yaml`. The short form has
   * `name` and `node`, and optionally `cpu`, `memory`, other resources, `labels`, `priority` and `affinity`.
   */
  pods: [String, Object, Array] as PropType<string | Manifest | (string | Manifest | RunningPodInput)[]>,
  /**
   * Adds a table of filters and scores. On by default if you pass `captions`. An explicit `false` also skips the step
   * with the totals if free resources alone explain the choice. Has no effect with `commands`.
   */
  // Without a default, Vue would turn a missing boolean into false.
  points: { type: Boolean, default: undefined },
  /**
   * Up to six kubectl commands that run after the first decision. They add or delete a pod or a workload, scale it, roll
   * it out, label, taint, cordon, uncordon, drain or add a node.
   */
  commands: Array as PropType<string[]>,
  /**
   * The paths of the files that the commands read, relative to the slide. They are read at build time, and aren't
   * published. An object with YAML by file name works too.
   */
  files: [Array, Object] as PropType<string[] | Record<string, string>>,
  /** @internal */
  prebuilt: Object as PropType<PrebuiltScene>,
}

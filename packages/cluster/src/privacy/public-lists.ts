/** What may be published without being on a slide: the scheduling fields, and what the simulator needs to go on. */
import { listImageWords } from '../kubelet/image-registry.ts'
import { utilities } from '../kubelet/shell/utilities.ts'

/** Replaces a private value. */
export const MASK = '***'

/** The networks of the simulated pods and Services. */
export const RE_SIMULATED_IP = /^10\.(?:244|96)\.\d+\.\d+$/

const toSet = (list: string): ReadonlySet<string> => new Set(list.trim().split(/\s+/))

/** Fields that are public with all that they contain. */
export const PUBLIC_SUBTREES = toSet(`
  labels matchLabels matchExpressions selector nodeSelector affinity nodeAffinity tolerations taints
  topologySpreadConstraints requests limits hard capacity allocatable overhead ownerReferences roleRef subjects names
`)

/** Fields whose text is public. */
export const PUBLIC_FIELDS = toSet(`
  apiVersion kind name generateName namespace uid resourceVersion finalizers image nodeName priorityClassName
  schedulerName serviceAccount serviceAccountName serviceName subdomain claimName volumeName secretName storageClassName
  containerName type protocol port targetPort scheme pathType policyTypes sessionAffinity ipFamilies addressType
  accessModes volumeMode volumeBindingMode provisioner medium sizeLimit maxSurge maxUnavailable minAvailable schedule
  timeZone completionMode action operator whenDeleted whenScaled fieldPath resource divisor add drop conditionType status
  phase verbs resources resourceNames apiGroup apiGroups group scope scopes strategy averageValue $patch $retainKeys
`)

/** Enumerations and times. */
export const RE_PUBLIC_FIELD = /^[a-z][a-zA-Z]*(?:Policy|Time|Timestamp)$/

/** Annotations that kubectl and the controllers read. */
export const PUBLIC_ANNOTATIONS = toSet(`
  deployment.kubernetes.io/revision deployment.kubernetes.io/desired-replicas deployment.kubernetes.io/max-replicas
  deprecated.daemonset.template.generation kubectl.kubernetes.io/restartedAt kubectl.kubernetes.io/default-container
  controller.kubernetes.io/pod-deletion-cost cronjob.kubernetes.io/instantiate kubernetes.io/service-account.name
`)

/** kubectl's flags whose value is public. */
export const PUBLIC_FLAGS = toSet(`
  -n -f -l -o -k -c -r --namespace --filename --selector --pod-selector --field-selector --output --container --containers
  --image --image-pull-policy --replicas --current-replicas --labels --name --port --target-port --node-port --tcp
  --protocol --type --restart --schedule --from --from-file --from-env-file --requests --limits --hard --min --max --cpu
  --memory --cpu-percent --min-available --max-unavailable --value --preemption-policy --verb --resource --resource-name
  --role --clusterrole --serviceaccount --user --group --as --as-group --grace-period --timeout --for --to-revision
  --revision --resource-version --subresource --field-manager --session-affinity --clusterip --cluster-ip --context
`)

/** kubectl's flags that take no separate value. Theirs is public, as in `--cascade=orphan`. */
export const SWITCH_FLAGS = toSet(`
  -A -R -i -t -it -ti -w --all --all-namespaces --cascade --command --current --delete-emptydir-data --disable-eviction
  --dry-run --expose --force --force-conflicts --global-default --ignore-daemonsets --ignore-not-found --no-headers --now
  --overwrite --privileged --record --recursive --rm --save-config --server-side --show-labels --stdin --tty --validate
  --wait --watch
`)

/** The words of the simulated shell, its images and their files. */
export const SIMULATOR_WORDS = new Set([
  ...Object.keys(utilities),
  ...listImageWords(),
  ...toSet(`
    sh bash ash if then elif else fi for in while until do done case esac exit exec eval infinity stress TERM SIGTERM INT
    ! * ? . .. - + @ # #! --vm --vm-bytes --vm-hang http https localhost 127.0.0.1 None HOSTNAME default spec status
    bin usr local share etc var run log tmp dev null termination-log html htdocs apache2 index.html health healthz ready
    tls.crt tls.key username password ssh-privatekey .dockerconfigjson
  `),
])

scene:
  problem: The scene {name} cannot be played.
  controls:
    label: Scene
    previous: Previous step
    next: Next step
    play: Play
    pause: Pause
    scrub: Step
    position: Step {step} of {count}
    speed: Speed
    live: Live
    take: 'Take it over: the cluster goes on running (t)'
  role:
    leads: leader
    follows: follower
    alone: no quorum
    stopped: stopped
  board:
    watches: watch on
    broken: disconnected
    waits: 'timeout: {seconds, number} of {of, number} s'
    timed-out: timed out
    of-members: '{count, plural, =1 {one} =2 {two} other {#}} of {all, plural, =3 {three} =5 {five} other {#}}'
    times: '{count, number} events'
    visitor: visitor
    at-least: at least {count, number}
    at-most: at most {count, number}
    name: API server
    kernel: kernel
    registry: registry
    kubelets: a kubelet on each node
    each-node: on each node
    remembers: etcd stores every object
    cloud: cloud API
    load-balancer: load balancer
    port: nodePort {port}
    rule: 'web → one of {count, number}'
    ready: ready
    wanted: total
  chart:
    others: others
    node-lifecycle-controller: node lifecycle controller
    night:
      believed: 'API server: what the cluster believes'
      actual: 'Machine: what is true'
      heartbeat: heartbeat
      no-power: no power
      silence: of silence
      answered: Every visitor gets an answer
      unanswered: 'About 1 visitor in {total, number}: no answer'
      visitors: visitors
      balancer: load balancer
      check-passes: 'health check: passes'
      check-fails: 'health check: fails'
      other-nodes: other nodes
      about: about
      not-ready: not ready
      taint: taint
      taint-effect: 'taint: {effect}'
      no-execute: Evicts pods once their toleration runs out
      watch: watch event
      clue: Clue {number, number}
      toleration: '{pod}’s toleration lasts {tolerationSeconds, number} s'
      spare: '{target} has {count, number} spare CPUs'
      left: left
      desired: desired
      current: current
      still-counts: '{pod} still counts'
      missing: '{count, plural, one {# pod missing} other {# pods missing}}'
      evicts: evicts
      creates: creates {count, number}
      no-node: no node yet
      scheduler: scheduler
      binds: binds
      share: '{count, number} of {total, number}'
      copies: copies running
      unnoticed: nobody knows
      waiting: '{pod}’s toleration: {node} might come back'
      starting: '{next} starts'
      others-answer: '{one} and {other} answer every visitor'
      time: '{hour}:{minute}'
      # What each stage shows, for screen readers.
      healthy: '{node} sends a heartbeat every {seconds, number} s, which resets a stopwatch. In the API server, {node} and pod {pod} are Ready. A load balancer shares the visitors among the nodes.'
      silent: '{node} has no power, and the stopwatch climbs. In the API server, {node} and pod {pod} are still Ready. The load balancer’s health check drops {node}, but the other nodes’ kernel rules still send about one visitor in {total, number} to {pod}, with no answer.'
      tainted: 'After {unknownAt, number} s, the node lifecycle controller marks {node} NotReady, gives it a {effect} taint and marks pod {pod} not ready.'
      endpoints: 'A watch event about pod {pod} reaches the EndpointSlice controller, which marks {pod} not ready in the EndpointSlice. {one} and {other} stay ready.'
      rules: 'A watch event about the EndpointSlice reaches kube-proxy, which rewrites the kernel rules. Every visitor from the load balancer now goes to {one} or {other}.'
      tolerated: 'A stopwatch counts down pod {pod}’s toleration of {tolerationSeconds, number} s. The ReplicaSet controller counts {total, number} pods, including {pod}, so none is missing.'
      evicted: 'The stopwatch reaches zero, and the taint-eviction controller evicts pod {pod}, which is now Terminating.'
      created: 'The ReplicaSet controller counts only {one} and {other}. It creates pod {next}, which has no node yet.'
      scheduled: 'A watch event about pod {next} reaches the scheduler. {node} is tainted and {target} has room, so it binds {next} to {target}.'
      running: 'A watch event about pod {next} reaches {target}’s kubelet, which starts {next} and reports it Ready.'
      repaired: 'A timeline of the load balancer’s visitors: for about {unknownAt, number} s, about one in {total, number} gets no answer. For {tolerationSeconds, number} s more, {one} and {other} answer every visitor. Then {next} starts.'
    stage:
      filter: Filter
      score: Score
      preempt: Preempt
      bind: Bind
    requested: requested
    free: '{count, number} free'
    percent: '{value, number}%'
    plugin: '{name, select, NodeResourcesFit {How much stays free?} NodeResourcesBalancedAllocation {CPU and memory balanced?} PodTopologySpread {Away from other replicas?} TaintToleration {No taint to avoid?} ImageLocality {Image already there?} NodeAffinity {Preferred labels?} InterPodAffinity {Near the right pods?} other {Another preference}}'
    plugin-heading: '{name, select, NodeResourcesFit {Free} NodeResourcesBalancedAllocation {Balance} PodTopologySpread {Spread} TaintToleration {No taints} ImageLocality {Image} NodeAffinity {Affinity} InterPodAffinity {Pod affinity} other {Other}}'
    no-label: no {name} label
    quantity: '{unit, select, cpu {{count, plural, one {# CPU} other {# CPUs}}} gpu {{count, plural, one {# GPU} other {# GPUs}}} pods {{count, plural, one {# pod} other {# pods}}} other {{count, number} {unit}}}'
    free-quantity: '{quantity} {count, plural, other {free}}'
    victims: '{kind, select, named {{names}} unnamed {other pods} other {{names} and other pods}}'
    # The few words above a node's jar.
    jar:
      fits: fits
      full: full
      lacks: 'no {resource, select, gpu {GPU} other {{resource}}}'
      only: 'only {quantity}{resource, select, cpu { of CPU} memory { of memory} storage { of storage} other {}} {count, plural, other {free}}'
      tainted: tainted
      tolerated: taint tolerated
      has: has {labels}
      hosts: has {pods}
      matches: matches
      no-match: no match
      missing-claim: no claim
      admitted: admitted
      free: '{resource, select, cpu {CPU } memory {memory } other {}}free'
      with: '{share} with {pod}'
      the-pod: the pod
      pinned: pinned here
      only-fit: only one that fits
      alone: alone
      room: '{leaders, plural, =0 {fuller} =1 {emptiest} other {just as empty}}'
      replicas: '{count, plural, one {a replica} other {# replicas}}'
      both-free: '{length, select, long {CPU {cpu} free, memory {memory}} other {CPU {cpu}, RAM {memory}}}'
      random: random pick
      equal: just as good
      no-taint: no taint to avoid
      fewer-pods: '{count, plural, =0 {no {selector} pod} other {fewer {selector} pods}}'
      fewer-replicas: '{count, plural, =0 {no other replica} other {fewer replicas}}'
      fuller: '{resource, select, cpu {less CPU free} memory {less memory free} other {fuller}}'
      emptier: '{rank, select, first {emptiest} other {emptier}}, but {reason}'
      better: '{plugin, select, NodeResourcesBalancedAllocation {better balanced} PodTopologySpread {spreads better} TaintToleration {fewer taints} NodeAffinity {preferred} InterPodAffinity {better neighbours} ImageLocality {less to pull} other {more points}}'
      worse: '{plugin, select, NodeResourcesBalancedAllocation {less balanced} PodTopologySpread {spreads worse} TaintToleration {has a taint to avoid} NodeAffinity {less preferred} InterPodAffinity {worse neighbours} ImageLocality {more to pull} other {fewer points}}'
      preempts: preempts {pods}
      would-preempt: 'would preempt a pod of priority {priority, number}'
      none-lower: '{reason}, no lower-priority pod to preempt'
    # What a pod asks for.
    rule:
      or: or
      needs: needs {what}
      prefers: 'prefers {labels}{weight, plural, =0 {} other { (weight #)}}'
      volume: its volume needs {labels}
      tolerates: tolerates {taints}
      priority: 'priority {priority, number}'
      request: '{quantity} {resource, select, cpu {CPU} other {storage}}'
      assumed: counts as 100m CPU
      every-taint: every taint
      never-preempts: never preempts
      hostPort: needs host port {selector}
      spread: 'spread: {mode, select, required {skew} other {prefers a skew of}} at most {maxSkew, number} per {topology}{minDomains, plural, =0 {} other {, minDomains #}}'
      podAffinity: 'affinity: {mode, select, required {only} other {preferably}} {topology, select, node {beside} other {in the {topology} of}} {selector} pods'
      podAntiAffinity: 'anti-affinity: {mode, select, required {never} other {preferably not}} {topology, select, node {beside} other {in the {topology} of}} {subject, select, same {another {selector} pod} other {{selector} pods}}'
      refusal: another pod’s anti-affinity keeps it away
      name: '{kind, select, spread {topology spread} podAffinity {pod affinity} hostPort {host port} other {anti-affinity}}'
      room: 'needs {resource, select, pods {room for one more pod} cpu {{quantity} of CPU on one node} memory {{quantity} of memory on one node} storage {{quantity} of storage on one node} other {{quantity} on one node}}'
      intolerant: doesn’t tolerate the taint {taint}
      cordon: never on a cordoned node
      claim: needs a bound volume claim
    kubelet-stage:
      filter: Admit
      bind: Run
    would-wait: On a real cluster, a gated pod waits
    may-differ: A real cluster may decide differently
    ignored: 'Ignored: {names}'
    unchecked: '{effect} ignored'
    already-has: '{rival} already has {pods}'
    avoided-pods: '{count, plural, one {{form, select, vowel {an} other {a}}} other {#}} {form, select, unnamed {matching} other {{app}}} {count, plural, one {pod} other {pods}}{topology, select, node {} other { in its {topology}}}'
    row:
      same: Same for all
      anti-affinity: Anti-affinity
      volume: Volume reachable?
      no-execute: NoExecute tolerated?
      eligible: '{length, select, long {Gets a DaemonSet pod?} other {Gets a pod?}}'
      cordon: Not cordoned?
      taints: Taints tolerated?
      labels: Labels match?
      resource: '{resource, select, pods {Room for a pod?} memory {{quantity} of memory free?} storage {{quantity} of storage free?} other {{quantity} {count, plural, other {free}}?}}'
      hostPort: Port {selector} free?
      spread: '{length, select, long {Skew per {topology} at most {maxSkew}?} other {Skew ≤ {maxSkew} per {topology}?}}'
      skew-count: '{length, select, long {Pods in the {topology}, plus this one} other {Pods, plus this one}}'
      skew-min: '{length, select, long {Pods in the emptiest {topology}} other {Fewest pods}}'
      podAffinity: '{length, select, long {{selector} pod {topology, select, node {here} other {in the {topology}}}?} other {Near a matching pod?}}'
      podAntiAffinity: '{length, select, long {No {selector} pod {topology, select, node {here} other {in the {topology}}}?} other {No matching pod?}}'
      refusal: '{length, select, long {No other pod’s anti-affinity?} other {No pod refuses it?}}'
      filters: '{others, plural, =0 {Filters} other {Other filters}}'
      share: '{resource, select, cpu {CPU} other {Memory}} left free'
      assumed-share: '{resource, select, cpu {CPU left (assumes 100m)} other {Memory left (assumes 200Mi)}}'
      short-mean: Mean
      mean: 'Free resources: the mean'
      preferred-label: Preferred {name}?
      weights: Weights that match
      affinity-points: Affinity points
      score: '{name, select, NodeResourcesFit {Free resources} NodeResourcesBalancedAllocation {Balanced resources} PodTopologySpread {Spread from other pods} TaintToleration {No taint to avoid} ImageLocality {Image already there} NodeAffinity {Node affinity} InterPodAffinity {Inter-pod affinity} other {{name}}}'
      scores: '{others, plural, =0 {All scores} other {Other scores}}'
      total: Total
      tie: 'Total: a tie{length, select, long {, so random} other {}}'
      victims: Pods that must leave
      priority: Their highest priority
    rejected: '{cause, select, NodeResourcesFit {{resource, select, pods {Too many pods} other {Insufficient {resource}}}} NodeUnschedulable {cordoned} TaintToleration {untolerated taint} NodeAffinity {wrong labels} VolumeBinding {volume elsewhere} hostPort {port in use} spread {high skew} podAffinity {no affinity} podAntiAffinity {anti-affinity} refusal {anti-affinity} other {{cause}}}'
    verdict: >-
      {cause, select,
      NodeUnschedulable {cordoned}
      TaintToleration {{length, select, long {taint not tolerated} other {tainted}}}
      NodeAffinity {{length, select, long {wrong labels} other {labels}}}
      VolumeBinding {{length, select, long {volume elsewhere} other {no volume}}}
      unboundClaim {{length, select, long {claim is unbound} other {no volume}}}
      hostPort {port {length, select, long {{selector} } other {}}in use}
      spread {skew {length, select, long {would be } other {}}{skew, number} > {maxSkew, number}}
      podAffinity {no {length, select, long {{selector} pod} other {such pod}}}
      podAntiAffinity {anti-affinity}
      refusal {anti-affinity}
      PodOSNotSupported {wrong OS}
      PodOSSelectorNodeLabelDoesNotMatch {wrong OS}
      other {{cause}}}
    no-room: no room
    none-free: 'no {resource, select, cpu {CPU left free} gpu {free GPU} pods {room for more pods} other {free {resource}}}'
    evicted: '{pods} {count, plural, other {evicted}}'
    it: it
    other-candidates: its rivals
    long-name: '[name]'
    reason: >-
      {subject} {cause, select,
      NodeResourcesFit {would stay emptier}
      memory {has more free memory}
      NodeResourcesBalancedAllocation {suits the pod’s mix of CPU and memory better}
      replicas {has fewer replicas}
      PodTopologySpread {spreads the pods better}
      TaintToleration {has fewer taints to avoid}
      NodeAffinity {matches the preferred labels better}
      podAffinity {is near more of the preferred pods}
      InterPodAffinity {suits the pod affinity rules better}
      ImageLocality {has more of the images}
      other {gets more {cause} points}} than {rival}
    skipped: skipped
    cordoned: cordoned
    is-tolerated: '{name} tolerated'
    unlabelled: no label
    no-pod: no such pod
    none: none
    hidden-node: a node that isn’t drawn
    first-pod: it is the first
    nearby: '{kind, select, hostPort {used by {pods}} refusal {refused by {pods}} other {{pods} {count, plural, one {is} other {are}} {domain, select, node {here} other {in {domain}}}}}'
    none-lower: no lower priority
    no-use: no use
    lowest: '{value, number}, the lowest'
    domain: '{name}: {count, number} {selector}{count, plural, one {pod} other {pods}}'
    bound-domain: '{name} had {count, number} {selector}{count, plural, one {pod} other {pods}}'
    more-nodes: 'Not drawn: {count, plural, one {# more node} other {# more nodes}}'
    more-filtered: 'Not drawn: {count, plural, one {# more node, {rejected, plural, =0 {feasible} other {ruled out}}} other {# more nodes, {rejected, plural, =0 {none} other {#}} ruled out}}'
    other-nodes: the others
    advantage: '{plugin, select, NodeResourcesFit {a larger free share} NodeResourcesBalancedAllocation {better CPU–memory balance} PodTopologySpread {better spreading} TaintToleration {fewer taints to avoid} NodeAffinity {better node affinity} InterPodAffinity {better pod affinity} other {more {plugin} points}} than {rival}'
    watch: watch {subject}
    revision-heading: revision
    by: by {name}
    api-server: API server
    for-pods: for pods
    watches: watches
    no-revision: no revision
    number: '{value, number}'
    kubelets: '{count, number} kubelets'
    pipes:
      what-if: What if?
      question: “Anything new?”
      answer: “No.”
      scheduler: scheduler
      revision: revision {number}
      pod-created: '{pod} created'
      pod-bound: '{pod}: {node}'
      no-node: no node
      # What each stage shows, for screen readers.
      alt:
        polling: What if there were no watch? The scheduler asks the API server “Anything new?” faster and faster, and the answer is always “No.”
        opened: The scheduler asks once for all pods, and two kubelets each for their own node’s. Each request stays open like a pipe, as does the API server’s to etcd. All three watchers sleep.
        created: The ReplicaSet controller creates pod {pod}. The API server writes it to etcd, as revision {revision}.
        cached: etcd sends revision {revision} through its pipe to the API server, where pod {pod}’s card appears with no node.
        added: Pod {pod} is revision {revision} in etcd, and its card has no node. An envelope travels from etcd through the API server to the scheduler, which gets {schedulerEvent} and wakes. The kubelets sleep.
        bound: The scheduler writes {node} on pod {pod}’s card. The API server writes that to etcd, as revision {revision}.
        matched: Revision {revision} travels from etcd to the API server, which sends two envelopes. The scheduler gets {schedulerEvent}, and {node}’s kubelet gets {kubeletEvent} and wakes. The other kubelet sleeps.
        fan-out: The API server has {etcdWatches, number} watch for pods on etcd, and {kubelets, number} watches fan out from it to as many kubelets. Only {node}’s kubelet gets pod {pod}’s envelope.
    duration: '{minutes, plural, =0 {} other {# min }}{seconds} s'
    rules:
      api-server: API server
      controller: EndpointSlice controller
      name: kernel rules
      every-node: one on every node
      visitor-count: '{count, plural, one {# visitor} other {# visitors}}'
      alt:
        listed: The EndpointSlice controller writes the EndpointSlice of the Service {service} to the API server. It lists the Ready pods {pods}.
        written: On every node, kube-proxy is notified of the EndpointSlice and writes kernel rules, drawn as a wheel with equal slices for {pods}.
        visited: While kube-proxy sleeps, the wheel spins for each of {count, number} visitors. They reach the pods {pods}.
    chain:
      kubectl: you, with kubectl
      kube-scheduler: scheduler
      kubelet: kubelets
      nodes: nodes
      replicas: 'replicas: {replicas, number}'
      no-node: no node
      watch: watch
      write: write
      alt:
        deployment: 'The API server is a notice board, with five writers beside it. You write its first card with kubectl: the Deployment {name}, with replicas: {replicas, number}.'
        replicaset: 'A watch event wakes the Deployment controller, in kube-controller-manager. It writes a second card: a ReplicaSet with replicas: {replicas, number}.'
        pods: A watch event wakes the ReplicaSet controller, also in kube-controller-manager. It writes a card for each of the pods {pods}. They are Pending, and have no node.
        bound: 'A watch event wakes the scheduler. It writes a node on the cards of {pods}: {nodes}. The pods are still Pending, and the nodes are empty.'
        ready: A watch event wakes the kubelets of {nodes}. The pods {pods} start on these nodes, and each kubelet then writes Ready on its pod’s card.
        summary: 'The arrows zigzag between the API server and five writers: kubectl, the Deployment controller, the ReplicaSet controller, the scheduler and the kubelets. No arrow joins two writers.'
    rollout:
      wants: wants
      state: '{appearance, select, ready {Ready} starting {starting} other {stopping}}'
      visitors: What visitors get
      errors: '{count, plural, =0 {no errors} one {# error} other {# errors}}'
      share: '{tag}: {share, number, percent}'
      alt: 'The ReplicaSet of {image} wants {replicas, number}, has {ready, number} Ready, and gets {share, number, percent} of the visitors.'
  # Why the scheduler's filters rule nodes out, in a caption.
  rejection:
    subject: '{form, select, single {{first}} pair {{first} and {second}} every {every node} number {{count, plural, one {one} other {#}}} other {{count, plural, one {one node} other {# nodes}}}}'
    clause: >-
      {subject} {cause, select,
      NodeUnschedulable {{count, plural, one {is} other {are}} cordoned}
      TaintToleration {{count, plural, one {is} other {are}} tainted}
      NodeAffinity {{count, plural, one {lacks} other {lack}} the labels}
      NodeResourcesFit {{resource, select, pods {{count, plural, one {has} other {have}} too many pods} other {{count, plural, one {lacks} other {lack}} {resource, select, cpu {CPU} gpu {GPUs} other {{resource}}}}}}
      VolumeBinding {can’t reach the volume}
      hostPort {already {count, plural, one {uses} other {use}} port {selector}}
      spread {would exceed maxSkew {maxSkew, number} per {topology}}
      noDomain {{count, plural, one {has} other {have}} no {topology} label}
      podAffinity {{count, plural, one {lacks} other {lack}} a pod with {selector}{topology, select, node {} other { in the same {topology}}}}
      podAntiAffinity {already {count, plural, one {has} other {have}} a pod with {selector}{topology, select, node {} other { in the same {topology}}}}
      refusal {{count, plural, one {is} other {are}} ruled out by another pod’s anti-affinity}
      other {{count, plural, one {fails} other {fail}} {cause}}}
    none: every node passes
    missing-claim: the pod’s claim doesn’t exist, or is being deleted
    unbound-claim: the pod’s claim is unbound, because no volume matches it
    tolerates: '{pod} tolerates {form, select, single {{node}’s taint} other {the taints of {count, plural, one {one node} other {# nodes}}}}'
    other-filters: '{count, number} fail other filters'
    list: '{first}; {rest}'
  # Why a pod went to its node, in the scheduler's last caption.
  binding:
    single: '{pod} fits on {node}, the only node{taint, select, tolerated {, and tolerates its taint} discourages {. A PreferNoSchedule taint doesn’t rule it out} other {, so there is nothing to score}}.'
    labelled: '{pod} goes to {node}, the only node with {labels}.'
    filtered: 'Only {node} can run {pod}: {reasons}.'
    which: which
    scored: '{pod} goes to {node}{outcome, select, clause {, {reason}} different {: {reason}} other {: a random pick among {among, select, replicas {the nodes with the fewest replicas} other {{count, number} equal nodes}}}}.'
    tolerated: '{scored} {pod} tolerates the node’s taint.'
    with-filter: '{scored} Filter: {filter}.'
    remaining: '{pod} goes to {node}, {outcome, select, equal {a random pick among} other {the best of}} the nodes left: {filter}.'
    preempted: '{pod} fit nowhere, so it preempted {victims} on {node}{outcome, select, lowest {, the node with the lowest victim priority} other {: its priority ({priority, number}) is higher}}.'
    pinned: '{pod} goes to {node}: the DaemonSet pinned it there.'
  change:
    cordoned: '{node} is cordoned'
    uncordoned: '{node} is uncordoned'
    tolerates: '{pod} tolerates the {taint} taint'
    no-toleration: '{pod} no longer tolerates the {taint} taint'
    cpu: '{pod} now requests {value} {count, plural, one {CPU} other {CPUs}}'
    memory: '{pod} now requests {value} of memory'
    replicas: There are now {value} replicas
    wins: '{change}, {effect, select, same {but {node} still} other {so {node}}} wins'
    goes-to: '{change}, {effect, select, same {but {pod} still} added {and {pod}} other {so {pod}}} goes to {node}'
    pending: '{change}, {effect, select, same {but there is still no node that fits} added {but no node fits} other {so no node fits}}. {pod} stays Pending.'
    plain: '{result}.'
    with-reason: '{result}: {reason}.'
    ruled-out: '{plugin, select, NodeResourcesFit {{node} has no room} InterPodAffinity {a pod affinity rule excludes {node}} PodTopologySpread {a spread constraint excludes {node}} other {{plugin} excludes {node}}}'
    only: no other node fits
    preempts: pods with a lower priority are preempted
    tie: a random pick after a tie
  writer:
    kubectl: kubectl
    deployment-controller: Deployment controller
    replicaset-controller: ReplicaSet controller
    daemonset-controller: DaemonSet controller
    job-controller: Job controller
    namespace-controller: namespace controller
    serviceaccount-controller: ServiceAccount controller
    garbage-collector-controller: garbage collector
    endpointslice-controller: EndpointSlice controller
    node-lifecycle-controller: node controller
    taint-eviction-controller: taint-eviction controller
    kube-controller-manager: kube-controller-manager
    cloud-controller-manager: cloud-controller-manager
    kube-scheduler: scheduler
    kubelet: kubelet
    container-runtime: container runtime
    kube-proxy: kube-proxy
    kube-apiserver: API server
    etcd: etcd
  watch:
    watchers: '{count, plural, one {One watcher} other {# watchers}}'
    controller: '{name} controller'
    parts: '{first} · {last}'
    list: '{first}, {last}'
    writer: '{program, select, kubectl {{name}} etcd {etcd} other {{writers, plural, one {The {name}} other {The {name}s}}}}'
    writes:
      created: '{writer} {writers, plural, one {creates} other {create}} {named}.'
      bound: '{writer} binds {named}{hasDetail, select, true { to {detail}} other {}}.'
      changed: '{writer} {writers, plural, one {changes} other {change}} {hasDetail, select, true {the {detail} field of } other {}}{named}.'
      labelled: '{writer} sets the label {detail} on {named}.'
      unlabelled: '{writer} removes the label {detail} from {named}.'
      reported: '{writer} {writers, plural, one {reports} other {report}} that {named} {objects, plural, one {is} other {are}} {isNoun, select, true {in } other {}}{status}.'
      restarted: '{writer} {writers, plural, one {reports} other {report}} that {named} {objects, plural, one {is} other {are}} {isNoun, select, true {in } other {}}{status}, after {restarts, plural, one {one restart} other {# restarts}}.'
      column: '{writer} {writers, plural, one {updates} other {update}} {named}: {detail} is now {after}.'
      recorded: '{writer} {writers, plural, one {records} other {record}} {objects, plural, one {the Event} other {the Events}} {detail}.'
      hastened: '{writer} {writers, plural, one {ends} other {end}} the grace period of {named}.'
      tainted: '{writer} taints {named}.'
      untainted: '{writer} removes a taint from {named}.'
      scaled: '{writer} scales {named} {direction, select, down {down} other {up}} to {replicas}.'
      ready: '{writer} {writers, plural, one {reports} other {report}} that {named} {objects, plural, one {is} other {are}} Ready.'
      unready: '{writer} {writers, plural, one {reports} other {report}} that {named} {objects, plural, one {is} other {are}} no longer Ready.'
      finished: '{writer} {writers, plural, one {reports} other {report}} {named} as {result}.'
      status: '{writer} {writers, plural, one {updates} other {update}} the status of {named}.'
      terminating: '{writer} only {writers, plural, one {marks} other {mark}} {named} for deletion, with a deletionTimestamp.'
      held: '{writer} {writers, plural, one {asks} other {ask}} to delete {named}, but {hasDetail, select, true {the finalizer {detail} keeps} other {finalizers keep}} {objects, plural, one {it} other {them}}.'
      deleted: '{program, select, etcd {The lease of {named} expires} other {{writer} {isApiServer, select, true {deletes} other {{writers, plural, one {has} other {have}} the API server delete}} {named}}}.'
      finalized: '{writer} removes the last finalizer, which deletes {named}.'
      mixed: '{writer} {writers, plural, one {changes} other {change}} {named}{deleted, plural, =0 {} one {, and one is deleted} other {, and # are deleted}}.'
    refused: 'The API server answers {status}{reason, select, Conflict {: the object has changed since it was read} other {}}. There is no revision, so there is no event.'
    failed: The command fails before its write. There is no revision, so there is no event.
    unchanged: The request changes nothing, so the API server writes nothing to etcd. There is no revision and no event.
    not-sent: The command writes nothing, so there is no revision and no event.
    converted: '{subject} {count, plural, one {gets} other {get}} {type}, because of the selector.'
    offline: '{subject} {count, plural, one {is} other {are}} offline.'
    other-namespace: '{subject} {count, plural, one {watches} other {watch}} another namespace.'
    cards:
      created: created
      bound: on {node}
      ready: Ready
      unready: not Ready
      restarts: '{status}, {count, plural, one {# restart} other {# restarts}}'
      terminating: Terminating
      grace: grace period {seconds} s
      held: held by finalizer
      finalized: finalized, deleted
      deleted: '{kind, select, other {deleted}}'
      changed: changed
      removed: '{item} removed'
      conditions: '{count, number} conditions'
      failed: failed
      unchanged: no change
    actions:
      sleep: '{seconds, plural, one {One second passes} other {# seconds pass}}.'
      stop: '{target, select, scheduler {The scheduler stops} controllers {The controllers stop} other {{target} stops}}. That writes nothing to etcd, so no watcher hears of it.'
      start: '{target, select, scheduler {The scheduler starts, and lists} controllers {The controllers start, and list} other {{target} starts, and its kubelet lists}} the current objects to catch up.'
      cut: '{target} is cut off from the API server. That writes nothing to etcd, so no watcher hears of it.'
      heal: '{target} can reach the API server again, and its kubelet catches up.'
      other: The command writes nothing to etcd, so no watcher hears of it.
      stop-server: The API server stops, which closes every watch.
      start-server: The API server starts with a new watch cache, which has no past events.
      exec: The command runs inside the container. That writes nothing to etcd, so no watcher hears of it.
    unschedulable: 'No node fits {object}: “{reasons}”.'
    rejected: 'The kubelet rejects {object}: “{reason}”.'
    replica-failure: 'No more pods can be created for {object}: “{reason}”.'
    not-modelled: 'Not modelled: {names}'
    stalls:
      provisioner: 'a provisioner{count, plural, one {, so the PersistentVolumeClaim stays unbound} other {}}'
      election: 'leader election{count, plural, one {, so the scheduler and the controllers hold no Lease} other {}}'
      cloud: 'a load balancer{count, plural, one {, so the Service gets no external IP} other {}}'
      metrics: 'metrics other than CPU{count, plural, one {, so the autoscaler only enforces its bounds} other {}}'
      admission: 'part of the kubelet’s admission{count, plural, one {, so a pod stays Pending} other {}}'
    received: '{subject} {count, plural, one {gets} other {get}} {type}.'
    expired: '{subject} {count, plural, one {asks} other {ask}} for the events after {revision}. The new watch cache starts later, so the answer is 410 Gone.'
    relisted: 'The events after {revision} are gone, so {first} and {last}.'
    relist:
      listed: '{isNamed, select, true {{subject}} other {the watcher}} {count, plural, one {lists} other {list}} again'
      dropped: '{count, plural, one {drops} other {drop}} {objects}'
      added: '{count, plural, one {finds} other {find}} {objects}'
      updated: '{count, plural, one {updates} other {update}} {objects}'
      unchanged: '{count, plural, one {finds} other {find}} no change'
    outcomes:
      objects: '{count, number} object{count, plural, one {} other {s}}'
      counted: 'The controller counts {current} of {desired, plural, one {# pod} other {# pods}}, so it creates {objects}.'
      surplus: 'The controller counts {current, plural, one {# pod} other {# pods}} instead of {desired}, so it deletes {objects}.'
      # Other languages add an article, which depends on count and isVowel.
      named: '{count, plural, other {}}{isVowel, select, other {}}{position, select, first {{capitalized}} other {{objects}}}'
      field: 'In {object}, {detail} goes from {before} to {after}.'
      endpoints: '{object} {change, select, replaced {now lists {names} instead of {replaced}} removed {no longer lists {names}} added {now also lists {names}} ready {now marks {names} as ready} unready {now marks {names} as not ready} other {now lists {names}}}.'
      unchanged: No {kind} changed.
      untouched: 'The {verb, select, patch {patch} label {label} annotate {annotation} cordon {cordon} taint {taint} other {command}} changed no {kind}.'
    unwatched: This slide watches only {resources}.
    skipped: 'Not shown: other resources, and routine revisions in etcd.'
    resumed: '{subject} {count, plural, one {resumes} other {resume}} from {versions, plural, one {resourceVersion {resourceVersion}} other {their last resourceVersion}}. {hasEvents, select, true {The watch cache replays the missed events, in order.} other {No missed event matches.}}'
    simplified: 'Not shown: minor fields, and controllers’ writes to other resources. +N counts further MODIFIED events.'
  timeline:
    listed: listed
    empty-list: nothing
    unnamed: '{kind, select, pod {{count, plural, one {# pod} other {# pods}}} other {{count, plural, one {# object} other {# objects}}}}'
    gone: '{isListed, select, true {{list}} other {{count, plural, one {One object} other {# objects}}}} {count, plural, one {is} other {are}} gone'
    unmatched: no longer matches
    folded: … {count, number} more
    no-events: no events
    silence: 'no event after {isListed, select, true {“{first}”{count, plural, one {} other { or “{last}”}}} other {{count, number} commands}}'
    offline: offline
    stopped: stopped
    missed: '{count, plural, =0 {no connection} one {misses revision {list}} other {misses {isListed, select, true {revisions {list}} other {{count, number} revisions}}}}'
    opened: opened
    resumed: resumed
    after: after revision {revision}
    from: from revision {revision}
    too-old: revision {revision} is too old
    restarted: the API server restarted, and has no older events
    canceled: canceled
    is-compacted: revision {revision} is compacted
    compacted: compacted
    count-header: COUNTS
    counts: counts
    counted: '{count} pods'
    replicas: '{current} of {desired}'
  etcdctl:
    key: key
    prefix: prefix
    same-key: the key
    all-keys: all keys
    watched: '{scope} {name}'
    sentences: '{first} {last}'
    put: Revision {revision} sets {name}.
    put-leased: '{name} now lives only as long as lease {lease}.'
    del: '{count, plural, =0 {No key matches, so there is no revision and no event} one {Revision {revision} deletes {name}} other {One revision deletes the whole range}}.'
    get: '{at, plural, =0 {} other {etcd still has revision {at}. }}A read makes no revision, so there is no event.'
    txn: '{comparisons, plural, =0 {The} one {{comparison} is {succeeded, select, true {true} other {false}}: the} other {{succeeded, select, true {All comparisons are true} other {A comparison is false}}: the}} {succeeded, select, true {transaction} other {failure branch}} {count, plural, =0 {changes nothing, so there is no revision} one {runs} other {runs in one revision}}.'
    compact: etcd discards its history before revision {revision}. No watch can start earlier now.
    grant: The lease lasts {seconds, number} seconds. No key changes, so there is no revision.
    keep-alive: Lease {lease} has {seconds, number} seconds again. No key changes, so there is no event.
    revoke: 'Lease {lease} is revoked{count, plural, =0 {. It has no keys, so there is no revision} one {, so etcd deletes its key} other {, so etcd deletes its keys in one revision}}.'
    expire: 'Lease {lease} expires{count, plural, =0 {. It has no keys, so there is no revision} one {, so etcd deletes its key} other {, so etcd deletes its keys in one revision}}.'
    sleep: '{seconds, plural, one {One second passes} other {# seconds pass}}. {lease, select, none {Without a lease, nothing expires} other {Lease {lease} has {left, number} s left, so nothing expires}}.'
    failure: 'The request fails: “{message}”. There is no revision.'
    cards:
      deleted: deleted
      leased: '{change} (lease)'
      found: found
      lease-ended: lease {type, select, expire {expired} other {revoked}}
      keys: '{count, number} keys'
      del: nothing to delete
      get: not found
      txn: '{succeeded, select, true {no change} other {compare failed}}'
      history: history
      compact: compacted to rev {revision}
      lease: lease {lease}
      grant: TTL {seconds, number} s
      keep-alive: 'renewed: {seconds, number} s'
      revoke: revoked
      expire: expired
      later: '{seconds, number} s later'
      sleep: '{lease, select, none {no change} other {{left, number} s left}}'
    reasons:
      compacted: '{subject} can’t watch from {from}: “{message}”.'
      resumed: '{subject} {count, plural, one {resumes} other {resume}} from revision {from}, so etcd replays what {count, plural, one {it} other {they}} missed.'
      replayed: '{subject} {count, plural, one {starts} other {start}} at revision {from}, so etcd replays the history.'
      caught-up: '{subject} {count, plural, one {watches from revision {from}, and has} other {watch from revision {from}, and have}} missed nothing.'
      future: '{subject} {count, plural, one {waits} other {wait}} for revision {from}.'
      canceled: '{subject} no longer {count, plural, one {has} other {have}} a watch on it.'
      offline: '{subject} {count, plural, one {is} other {are}} offline.'
      notified: '{subject} {count, plural, one {is notified: {scope, select, key {its key matches} prefix {its prefix matches} other {it watches all keys}}} other {are notified: their watches match}}.'
      other-key: '{subject} {count, plural, one {watches} other {watch}} another key.'
      other-prefix: '{subject} {count, plural, one {watches} other {watch}} another prefix.'
    simplified: 'Simplified: etcd has one member, and only sleep takes time.'
  verb:
    more: +1 pod
    less: −1 pod
    ready: '{name} ready'
    gone: '{name} gone'
    deletes: deletes
    creates: creates
    updates: updates
    binds: binds
    reports: reports
    delivers: delivers
    asks: asks
    answers: answers
    visits: visits
    wakes: notifies
    watch-event: watch event
    writes: writes
  card:
    deleted: deleted
    not-ready: not ready
    wants: 'replicas: {count, number}'
    no-node: Pending
    no-external-ip: no external IP
    no-image: no image
    no-taint: no taint
    class: PriorityClass {name}
    nominated: 'nominated: {node}'
    addresses: '{count, plural, =0 {no endpoints} one {# endpoint} other {# endpoints}}'
    addresses-of: '{count, number} of {all, number} ready'
    ready: '{count, number} ready'
    ready-of: '{ready, number} of {wanted, number} ready'

# More captions are in talk/locales/.
  terms:
    percent: '{percent, number}%'
    pods: '{count, number} pods'
    nodes: '{count, number} nodes'
    seconds: '{count, number} s'
    minutes: '{count, number} min'
    label: >-
      {id, select, deploymentcontroller {Deployment controller} replicasetcontroller {ReplicaSet controller}
      statefulsetcontroller {StatefulSet controller} daemonsetcontroller {DaemonSet controller} jobcontroller {Job controller}
      cronjobcontroller {CronJob controller} endpointslicecontroller {EndpointSlice controller} nodecontroller {node controller}
      taintevictioncontroller {taint eviction controller} namespacecontroller {namespace controller}
      garbagecollector {garbage collector} podgarbagecollector {pod garbage collector} ttlafterfinishedcontroller {TTL controller}
      horizontalpodautoscaler {autoscaler} kubescheduler {scheduler} other {{name}}}
    subject: the {name}
  say:
    cluster: 'The cluster has {nodes, plural, one {# node} other {# nodes}} and {total, plural, =0 {no pods} one {# pod} other {# pods}}.'
    tally: '{kind} {name} has {desired, plural, =0 {no replicas} other {{ready, number} of {desired, plural, one {# pod} other {# pods}} Ready}}.'
    stale-status: 'The controller manager is stopped, so {kind} {name} still reports {reported, plural, one {# Ready pod} other {# Ready pods}} instead of {ready, number}.'
    dots: Each dot is a visitor.
    exec: kubectl runs {program} in {pod}.
    fails: The command fails.
    then-fails: Then the command fails.
    create-object: '{actor} creates {kind} {name}.'
    update-object: '{actor} updates {kind} {name}.'
    delete-object: '{actor} deletes {kind} {name}.'
    label-object: '{actor} changes the labels of {kind, select, Node {} Pod {} other {{kind} }}{name}.'
    selector-object: '{actor} changes the selector of {kind} {name}.'
    undo: '{actor} rolls {kind} {name} back to an earlier template, with {image}.'
    refused: 'The API server refuses to create another pod: {message}.'
    exit-again-code: '{count, plural, one {It exits} other {They exit}} again with code {code}.'
    exit-again-reason: '{count, plural, one {It stops} other {They stop}} again: {reason}.'
    create-workload: '{actor} creates {kind} {name}, which asks for {desired, plural, one {# pod} other {# pods}}.'
    create-cronjob: '{actor} creates CronJob {name}, with the schedule {schedule}.'
    create-job: '{actor} creates a {kind}.'
    scale: '{actor} scales {kind} {name} from {from, plural, one {# replica} other {# replicas}} to {desired, number}.'
    template: '{actor} changes the pod template of {kind} {name}.'
    image: '{actor} changes the pod template of {kind} {name} to {image}.'
    pause: '{actor} pauses {kind} {name}: changes to its template start no rollout.'
    resume: '{actor} resumes {kind} {name}.'
    create-replicaset: The Deployment controller creates a ReplicaSet.
    scale-replicaset: The Deployment controller scales the ReplicaSet to {desired, number}.
    delete-replicaset: '{actor} deletes a ReplicaSet.'
    rollout-both: 'The Deployment controller scales the {target, select, new {new} other {restored}} ReplicaSet up to {up, number} and the {target, select, new {old} other {other}} {sets, plural, one {one} other {ones}} down to {down, number}.'
    rollout-up: 'The Deployment controller scales the {target, select, new {new} other {restored}} ReplicaSet up to {up, number}.'
    rollout-down: 'The Deployment controller scales the {target, select, new {old} other {other}} {sets, plural, one {ReplicaSet} other {ReplicaSets}} down to {down, number}.'
    rollout-share: 'The Deployment controller splits the replicas: {up, number} for the current template and {down, number} for older ones.'
    rollout-repeats: This repeats as pods become Ready.
    rollout-limits: 'Its limits: at least {minAvailable, number} available, at most {maxTotal, number} in total.'
    rollout-complete: 'The rollout is complete: {desired, plural, one {# pod runs} other {# pods run}} {image}.'
    rollout-unfinished: 'The rollout is unfinished: {ready, plural, one {# old pod is} other {# old pods are}} still Ready.'
    rollout-paused: 'The Deployment is paused, so nothing rolls out.'
    rollback: The old ReplicaSet stays, empty, for a rollback.
    job-complete: Job {name} is complete.
    job-backoff: 'The Job has exceeded its backoffLimit of {backoffLimit, number}, so it is marked Failed.'
    result: '{kind} {name} reports {reason}.'
    create-pod: '{actor} creates {count, plural, one {pod } other {}}{pods}.'
    create: '{actor} creates {pods}.'
    created: '{pods} {count, plural, one {is} other {are}} created.'
    replace: '{actor} creates {pods} as {count, plural, one {a replacement} other {replacements}}.'
    recreate: 'Once the old {count, plural, one {pod is} other {pods are}} gone, {actor} creates {pods} again, with the same {count, plural, one {name} other {names}}.'
    in-order: '{actor} {actions}.'
    creates: creates {pods}
    deletes: deletes {pods}
    in-turns: '{actor} deletes and creates pods in turns.'
    unschedulable-short: '{pods} {count, plural, one {stays} other {stay}} Pending.'
    refused-short: The API server refuses to create another pod.
    warning-short: '{object} reports {reason}.'
    create-next: Only now does {actor} create {pods}.
    retry: After a back-off of {delay}, {actor} creates {pods}.
    no-node: '{count, plural, one {It has} other {They have}} no node yet.'
    bind: The scheduler binds {bindings}.
    binding: '{pods} to {node}'
    bind-many: The scheduler binds {pods} to nodes.
    unschedulable: '{pods} {count, plural, one {stays} other {stay}} Pending. {message}.'
    ready: '{pods} {count, plural, one {is} other {are}} Ready.'
    more-ready: '{count, number} more pods are Ready.'
    unready: '{pods} {count, plural, one {is} other {are}} running, but not Ready.'
    probe-unready: '{pods} {count, plural, one {fails its readiness probe: it is} other {fail their readiness probes: they are}} running, but not Ready.'
    initializing: '{pods} {count, plural, one {waits for its init container} other {wait for their init containers}} to finish.'
    cannot-start: '{pods} can’t start: {reason}.'
    exit-code: 'The {count, plural, one {container in {pods} exits} other {containers in {pods} exit}} with code {code}.'
    exit-reason: 'The {count, plural, one {container in {pods} stops} other {containers in {pods} stop}}: {reason}.'
    restart: 'The kubelet restarts the {count, plural, one {container} other {containers}} in {pods} (restart {restarts, number}).'
    probe-restart: 'The {probe} probe of {pods} fails, so the kubelet restarts the container (restart {restarts, number}).'
    fail-code: '{pods} {count, plural, one {fails} other {fail}} with exit code {code}.'
    fail-reason: '{pods} {count, plural, one {fails} other {fail}}: {reason}.'
    complete: '{pods} {count, plural, one {completes} other {complete}}.'
    object-gone: '{kind} {name} is gone.'
    orphan: '{actor} leaves its {total, plural, one {{kind}} other {# {kind}s}} in place, without an owner.'
    released: '{pods} no longer {count, plural, one {has} other {have}} an owner.'
    delete: '{actor} deletes {pods}.'
    deleted: '{pods} {count, plural, one {is} other {are}} deleted.'
    delete-cascade: '{actor} deletes the ReplicaSet, then {pods}.'
    delete-highest: '{actor} deletes {pods}, the pod with the highest ordinal.'
    evict: '{actor} evicts {pods}.'
    not-replaced: '{pods} {count, plural, one {has no owner, so nothing replaces it} other {have no owner, so nothing replaces them}}.'
    stays: '{pods} {count, plural, one {stays, because it belongs} other {stay, because they belong}} to a DaemonSet.'
    budget: A disruption budget blocks the eviction of {pods}.
    budget-needs: 'A disruption budget blocks the eviction of {pods}: it needs {needed, plural, one {# healthy pod} other {# healthy pods}} and has {healthy, number}.'
    tolerates: '{pods} {count, plural, one {tolerates the taint and stays} other {tolerate the taint and stay}}.'
    taint-effect: '{effect, select, PreferNoSchedule {New pods avoid it if they can, unless they tolerate it} NoSchedule {New pods must tolerate it, but running pods stay} other {Only pods that tolerate it can run there}}.'
    running-stay: Running pods stay where they are.
    gated: '{pods} {count, plural, one {is SchedulingGated: the scheduler ignores it until its} other {are SchedulingGated: the scheduler ignores them until their}} gates are removed.'
    ungated: '{pods} {count, plural, one {loses its} other {lose their}} last scheduling gate.'
    other-scheduler: '{pods} {count, plural, one {stays} other {stay}} Pending: schedulerName names a scheduler that doesn’t run.'
    node-name: '{pods} {count, plural, one {sets nodeName, so it skips} other {set nodeName, so they skip}} the scheduler.'
    still-waits: '{pods} still {count, plural, one {waits} other {wait}}.'
    node-labelled: '{actor} labels {node} with {labels}.'
    node-unlabelled: '{actor} removes {labels} from the labels of {node}.'
    preempt: The scheduler preempts {pods} to make room for a pod with a higher priority.
    toleration: '{delay} later, the toleration runs out and {pods} {count, plural, one {is} other {are}} evicted.'
    taint-evict: '{pods} {count, plural, one {is} other {are}} evicted because of a NoExecute taint.'
    gone: '{pods} {count, plural, one {is} other {are}} gone.'
    warning: '{object} reports {reason}: {message}'
    switch-component: 'The {component, select, controllers {controller manager} scheduler {scheduler} other {API server}} {state, select, on {starts again} other {stops}}.'
    node-off: '{node} stops.'
    node-on: '{node} starts again.'
    node-cut: '{node} is cut off from the API server.'
    node-healed: '{node} can reach the API server again.'
    still-ready: The API server still lists it as Ready.
    node-lost: '{delay} later, the node controller marks {node} NotReady: its heartbeats have stopped.'
    node-not-ready: '{node} is NotReady.'
    node-ready: '{node} is Ready.'
    node-cordoned: '{actor} cordons {node}, which makes {total, plural, one {it} other {them}} unschedulable{except, select, daemonsets {, except for DaemonSet pods} other {}}.'
    node-uncordoned: '{actor} uncordons {node}. {total, plural, one {It is} other {They are}} schedulable again, but running pods don’t move to {total, plural, one {it} other {them}}.'
    node-tainted: '{actor} taints {node} with {taints}.'
    node-untainted: '{actor} removes {taints} from {node}.'
    node-deleted: '{actor} deletes {node}.'
    endpoints-added: Service {service} adds {pods} to its endpoints.
    endpoints-removed: Service {service} stops sending visitors to {pods}.
    no-endpoints: Service {service} has no endpoints, so every visitor gets an error.
    errors: '{percent, number}% of visitors get an error.'
    shares: 'Visitors: {shares}.'
    share: '{percent, number}% {name}'
    load: 'The pods of Deployment {name} get {cpus, plural, one {# CPU} other {# CPUs}} of work to share.'
    load-ends: The load on Deployment {name} ends.
    create-autoscaler: '{actor} creates an autoscaler for {kind} {name}: {minReplicas, number} to {maxReplicas, plural, one {# pod} other {# pods}}{goal, select, none {} other {, with a CPU target of {goal}}}.'
    autoscale: 'CPU is at {usage} for a target of {goal}, so {actor} scales {name} from {from, number} to {desired, number}.'
    autoscale-late: '{delay} later, CPU is at {usage}, so {actor} scales {name} from {from, number} to {desired, number}.'
    autoscale-steps: 'In {steps, number} steps, {actor} scales {name} from {from, number} to {desired, number}.'
    autoscale-last: '{actor} scales {name} to {desired, number}.'
    autoscale-max: That is its maximum.
    autoscale-limit: One step can add no more.
    autoscaler-waits: 'CPU is at {usage} for a target of {goal}, but {actor} waits up to {delay} before it scales down.'
    usage: 'The pods of {name} are at {usage} CPU, for a target of {goal}.'
    usage-at-max: 'The pods of {name} stay at {usage} CPU for a target of {goal}: the autoscaler is at its maximum.'
    starting: '{pods} {count, plural, one {is} other {are}} starting.'
    placed: '{placements}.'
    placement: '{pods} {count, plural, one {runs} other {run}} on {node}'
    placed-many: '{pods} run on {nodes, plural, one {# node} other {# nodes}}.'
    rollout-complete-short: The rollout is complete.
    undo-short: '{actor} rolls {kind} {name} back to an earlier template.'
    node-joined: '{node} joins the cluster.'
scenes:
  scheduler-decision:
    captions:
      only-preferred: '{pod} goes to {node}{outcome, select, equal { after a tie} other {}}, although {node} already has {pods}: the rule is only preferred.'
      node-name: 'Pod {pod} sets nodeName to {node}, so it skips the scheduler.'
      no-such-node: 'Pod {pod} skips the scheduler, but there is no node {node}. It never runs.'
      admission: 'The kubelet on {node} still checks that {pod} fits.{effect, select, none {} other { Only the scheduler obeys a {effect} taint.}}'
      admitted: 'The kubelet admits {pod} and runs it on {node}, without the scheduler.'
      not-admitted: 'The kubelet on {node} rejects {pod} ({reason}). The pod fails, and no other node is tried.'
      needs-eviction: '{pod} is critical, so the kubelet on {node} would evict other pods to admit it. That isn’t modelled.'
      daemon: 'The DaemonSet creates one pod for each eligible node. A node affinity pins {pod} to {node}.'
      daemon-filter: 'Filter: the scheduler checks only {node}{outcome, select, explained {, but {reasons}} other {, which passes}}.'
      next-daemon: 'Next, {pod} goes to {node}: the DaemonSet pinned it there.'
      next-only: 'Replica {pod} goes to {node}: {outcome, select, explained {{reasons}} other {no other node passes the filters}}.'
      next-preempt: 'Replica {pod} fits nowhere, so it preempts {victims} on {node}.'
      next-pending: 'Replica {pod} stays Pending{others, plural, =0 {} one {, like one more} other {, like # more}}{outcome, select, explained {: {reasons}} other {}}.'
      preempt: 'Preemption: {pod} has higher priority ({priority, number}), so {victims} must leave {node}.{outcome, select, lowest { Elsewhere, more important pods would have to go.} other {}}'
  # `<SchedulerDecision>` with `commands`. A note has shorter wordings after " | ".
  scheduler-lab:
    simplified: 'Not shown: scores that don’t change the winner, and retries with the same result.'
    captions:
      change: '{text}'
      decision: '{text}'
    replacement: '{pod}, which replaces {replaced},'
    recreated: The new {pod}
    ungated: '{pod}, no longer gated,'
    version: v{version}
    field: '{count, plural, one {{pods}} other {Each pod}} {field, select, labels {requires a node with {value}} tolerations {tolerates {value}} priority {has priority {value, number}} other {requests {value}}}.'
    decision:
      pending: '{count, plural, one {{subject} stays} other {{pods} stay}} Pending: {reasons}{policy, select, Never {, and preemptionPolicy: Never rules out preemption} other {}}.'
      still-pending: The scheduler retries {pods}, but {reasons}.
      preempts: '{pod} fits nowhere, so it preempts {pods} on {node}: priority {priority, number} is higher than {lower, number}.'
      preempted: '{pod} (priority {priority, number}) preempted {pods}, so it now fits on {node}, and the scheduler binds it there.'
      retried: '{cause}, so the scheduler retries {pod} and binds it {outcome, select, only {there} equal {to {node}, after a tie} other {to {node}: {reason}}}.'
      daemon: '{subject} goes to {node}: its DaemonSet pinned it there.'
      tolerated: '{subject} tolerates the taint of {node}, so it goes there.'
      matched: '{subject} goes to {node}, the only node with {rule}.'
      only: '{subject} goes to {node}{outcome, select, explained {: {reasons}} other {, the only node}}.'
      scored: '{subject} goes to {node}: {filtered, select, yes {{reasons}, and } other {}}{reason}.'
      tied: '{subject} goes to {node}: {filtered, select, yes {{reasons}, and the scheduler} other {the scheduler}} picks at random among {count, number} equal nodes.'
    earlier:
      preempted: '{pod} (priority {priority, number}) preempted {pods}.'
      retried: '{cause}, so {pod} went to {node}.'
    retry:
      joined: '{node} has joined'
      uncordoned: '{node} is no longer cordoned'
      untainted: '{node} lost its taint'
      labelled: '{node} now has {text}'
      unlabelled: '{node} lost the label {text}'
      near: '{node} is now near a pod with {selector}'
      left: '{pods} {count, plural, one {has} other {have}} left {node}'
    outcome:
      running: '{pods} {count, plural, one {keeps} other {keep}} running{cause, select, budget {: the drain was blocked} other {}}.'
      placed: '{pods} goes to {node}.'
      no-label: no node has {label}
    # In the Pending tray, or above the winner. Shorter wordings follow the fullest, each after " | ".
    note:
      preempted: preempted {pods} | after preemption
      daemon: pinned by its DaemonSet | DaemonSet pod
      gated: 'SchedulingGated: waits until its gates are removed | SchedulingGated'
      other-scheduler: waits for another scheduler | schedulerName
      preempts: priority {priority, number} > {lower, number} | priority {priority, number} | higher priority
    # Above a jar.
    node:
      budget: '{up, number} of {total, number} up: the budget holds {pods} | {up, number} of {total, number} up: budget | {up, number} of {total, number} up'
      stuck: '{pods}: {reason} | {reason}'
      joined: has joined
      uncordoned: uncordoned
      untainted: taint removed
      left: '{pods} {count, plural, one {has} other {have}} left | fits now'
    chart:
      pending: Pending
      none: none
      more-pods: +{count, number} more
      taint: 'taint: {taint}'
      final-minus: the final minus removes it
      intolerant: '{pod} doesn’t tolerate it | not tolerated'
      closed: takes no new pods | no new pods
      removed: '{name} removed'
      outage: '{outage, select, off {off} cut {cut off} notready {NotReady} other {deleted}}'
      alt:
        item: '{name}: {facts}.'
        cordoned: cordoned
        pods: '{count, plural, =0 {no pods} other {runs {pods}}}'
        left: '{pods} {count, plural, one {has} other {have}} left'
scene-controls:
  title: Change the scene
  open: Change it
  close: Close
  reset: Reset
  terminal: Terminal
  previous: Previous step
  next: Next step
  loading: Loading the simulator…
  failed: The simulator didn’t run. Check your connection and reload.
  cpu: CPU request
  less-cpu: Request less CPU
  more-cpu: Request more CPU
  memory: Memory request
  less-memory: Request less memory
  more-memory: Request more memory
  cordon: Cordon a node (no new pods)
  tolerate: Tolerate the {taint} taint
  add-replica: Add a replica
  points: All scores
  label: Label pod B
  create: Create a pod
  delete: Delete pod B
  command: Any kubectl write (B is the pod’s name)
  run: Run
  refused: This field runs one kubectl write. For other commands, open the Terminal.
scene-block:
  text: '{text}'
  elapsed: after {duration}
  pending: no node yet
  endpoints: '{count, plural, =0 {no endpoints} one {# endpoint} other {# endpoints}}'
  named: '{name}: {details}'
  exit-code: exit code {code}
  node: '{node}: {state, select, notready {NotReady} off {off} cut {cut off} cordoned {cordoned} tainted {tainted} other {deleted}}'
  simplified: 'Simplified: visitors follow the Service’s endpoints at once. kube-proxy takes up to a second, so without a preStop hook, some requests fail when a pod stops.'
  card:
    autoscaler: 'CPU {usage}, target {goal}'
    bounds: '{minReplicas, number} to {maxReplicas, number} pods'
    ready: '{ready, number}/{desired, number} Ready'
    template: 'template: {image}'
    restarts: '{status}, {count, plural, one {# restart} other {# restarts}}'
    job: '{state, select, failed {Failed, } other {}}{succeeded, number}/{desired, number} completions'
  figure:
    served: of visitors served
    version: of visitors get {tag}
    workload: go to {name}
    new: go to new pods
  strip:
    time: time
    errors: '{duration} of errors'
  legend:
    pending: Pending
    unschedulable: Pending, unschedulable
    ready: Ready
    starting: starting
    initializing: running an init container
    unready: running, not Ready
    error: 'can’t start: {reason}'
    crashed: 'exited: {reason}'
    failed: 'failed: {reason}'
    completed: completed
    restarts: '{pod}: {count, plural, one {# restart} other {# restarts}}'
    terminating: terminating
    down: down with its node
    stopped: '{component, select, controllers {controller manager} scheduler {scheduler} other {API server}}: stopped'
    load: 'load on {name}: {cpus, plural, one {# CPU} other {# CPUs}}'
reading:
  title: '{title}: the article'
  contents: Contents
  close: Close
  skip: Skip to the text
  minutes: '{count, plural, one {# minute} other {# minutes}} to read'
  extra-minutes: ', plus {count, number} for further study'
  slide: Slide
  paper: Handout
  print-handout: 'The handout is made for paper, with space for notes:'
  notes: Slides with notes
  question: Question
  answer: Answer
  check: Check
  right: That’s right.
  wrong: That’s not right.
  right-choice: Right answer
  run: Run
  tap: Tap the line with the answer.
  try: Try it
  choose: Choose a node in the picture.
  restart: Play from the start
  task: 'Exercise: {title}'
  begin: Start
  copy: Copy the code
  copied: Copied
  continue: Continue
  reopen: Open again
  solved: Solved
  lessons: Lessons
  prev: Previous lesson
  next: Next lesson
  steps: '{count, plural, one {# step} other {# steps}}'
  position: '{step, number} of {count, number}'
  large: Tap to enlarge
  answers: Answers
  words: Glossary
  cover: 'A file’s way through a cluster: kubectl writes it on the API server’s board, controllers and scheduler write on, a kubelet starts the pod, and a visitor reaches it.'
  answer-at: 'Answer {number, number} is on page '

# Link previews.
start:
  read-what: "The full illustrated article, {minutes, number}\u00A0minutes"
  cluster-what: Run commands, stop a node and watch the cluster react
  cluster-title: A Kubernetes cluster in this page
node-choice:
  highest: 'Right: {node} passes the filters and has the highest score, {total}.'
  only: 'Right: only {node} passes the filters.'
  lower: 'It fits, but {winner} wins {best} to {total}: {reason}.'
  filtered: '{node} is filtered out: {reasons}.'
  infeasible: 'Right: {node} is filtered out: {reasons}.'
  feasible: '{node} passes the filters, so it still has a chance.'
reader:
  article:
    label: Article text
    show: Text
    hide: Slide only
    read-from-here: Read the article from here
    deferred: The text appears after the last step of this slide.
    reveal: Show it now
  toolbar:
    label: Reading
    previous: Previous
    next: Next
    slide: Slide
    play: Play
    pause: Pause
    speed: Speed
    interactive: Live
    color-scheme: Toggle dark mode
    rotate-phone: Rotate your phone for larger slides.
  navigation:
    label: Slides
    previous: Back
    next: Next
  answer:
    your-answer: You answered
    correct: That’s correct.
    correct-answer: The answer is
    choice: '{letter}: {text}'
slide:
  actor-map:
    label: Location in the cluster
    every-node: Every node
  footer:
    step: step {step} of {count}
    time: '{hours}:{minutes}'
  controls:
    read-article: Read the article
  cover:
    updated: updated {date}
status:
  connection-lost: The presentation server isn’t responding, so the audience’s screen won’t update. Restart it to continue from here.
  unknown-slide: Slide “{name}” was not found. Showing the first slide.
  black-screen: The audience’s screen is black. Press b or an arrow key to show the slide
  loading: Loading the slide…
  starting: Loading the slides…
  slide-failed: This slide can’t be shown. Check your connection, or the terminal if you’re presenting.
  stalled: The slides haven’t loaded yet. If this continues, check the terminal for errors.
remote:
  on-time: On time
  late: '{time} late'
  slide-ends: Slide ends at {time}
  full-view: Full view
  disconnected: Not connected. Trying again…
  next-click: Next click
  next-slide: Next slide
  next: Next
  back: Back
# The header, home page and results of a built site.
site:
  home: Home
  home-of: 'Home: {title}'
  views: Views
  read: Read
  slides: Slides
  slides-short: Slides
  exercises: Exercises
  pdf: PDF
  dark-mode: Dark mode
  percent: '{percent}%'
  unsaved: Your progress isn’t saved here
  search: Search
  # Search ignores these words, and these endings of other words. Don't translate them: list your language's own.
  search-stop-words: a about an and are aren at be between by can could did didn difference do does doesn don explain for from get gets getting go goes happen happens has have how i if in is isn it its many me mean means much my need not of on or s should so t that the there this to was we what when where which who why will with won work works would you your
  search-suffixes: e ed es ies ing ion ions s y
  # Groups of everyday words that find each other, separated by commas.
  search-synonyms: down fail failure die dead crash break broken outage, delete remove erase, choose pick select, node machine, 2 two, 3 three, 4 four, 5 five, 6 six, 7 seven, 8 eight, 9 nine, 10 ten
  slide: Slide
  no-results: No results
  search-failed: Search is unavailable. Check your connection.
  result-count: '{count, plural, one {# result} other {# results}}'
  chapters: Chapters
  lessons: Lessons
  further-study: Further study
  minutes: "{count, number}\u00A0min"
  start: Start
  chapter-count: '{count, plural, one {# chapter} other {# chapters}}'
  lesson-count: '{count, plural, one {# lesson} other {# lessons}}'
  minute-count: '{count, plural, one {# minute} other {# minutes}}'
  exercise-count: '{count, plural, one {# exercise} other {# exercises}}'
  continue: Continue
  continue-chapter: Continue with chapter {number}
  continue-lesson: Continue with lesson {number}
  done: Done
  percent-done: '{percent}% done'
  solved: Solved
  solved-count: '{solved} of {count, plural, one {# exercise} other {# exercises}} solved'
  playground: Playground
  glossary: Glossary
  handout: Handout
  worksheet: Worksheet
  editor: Make slides from your own lesson
  offline:
    title: This page isn’t saved for offline use
    text: The site can’t be reached. Lessons are saved when you open them online, but their PDFs aren’t.
    retry: Try again
    saved: Saved for offline use, except PDFs and videos
    saved-lessons: 'Lessons saved for offline use: {saved} of {count}'
  not-found:
    title: Page not found
    text: This page may have been renamed or withdrawn, or the link may be incomplete.
    home: Go to the home page
  results:
    title: My results
    name: Name
    text: Results
    note: Saved only in this browser. Paste it into a message to your teacher.
    unsaved-note: Copy your results before you leave this page.
    reset: Reset progress
    confirm-reset: Delete your progress and unfinished exercises on this site?
    close: Close
    copy: Copy my results
    copied: Copied
    copy-manually: The text is selected. Copy it with your keyboard or menu.
    solved: 'Exercises solved: {solved} of {count}'
    started: started
    commands: '{count, plural, one {# command} other {# commands}}'
    hints: '{count, plural, one {# hint} other {# hints}}'
    not-started: 'Not started: {count}'
    chapters-finished: 'Chapters finished: {list} (of {count})'
    lessons-finished: 'Lessons finished: {list} (of {count})'
    none: none
no-playground:
  title: This site has no cluster playground
  rebuild: 'Its slides use no simulated cluster, so it was left out. The site’s author can add it with:'
  keep-link: Keep your link. It will work unchanged once the playground is added.
  home: Go to the home page
first-page:
  no-scripts: Enable JavaScript to see the other slides.
  from-disk: These slides need a web server. Upload their folder to one.
  print-pdf: 'To print all slides, open the PDF:'
  read-pdf: Open the slides as a PDF
# Slidev's own labels. These English texts must match its source exactly.
slidev:
  exit-fullscreen: Close fullscreen
  enter-fullscreen: Enter fullscreen
  previous: Go to previous slide
  next: Go to next slide
  overview: Show slide overview
  light-mode: Switch to light mode theme
  dark-mode: Switch to dark mode theme
  hide-drawing: Hide drawing toolbar
  show-drawing: Show drawing toolbar
  presenter-mode: Presenter Mode
  play-mode: Play Mode
  download-pdf: Download as PDF
  info: Show info
  more-options: More Options
  go-to: Goto...
  copy: Copy the code
  copied: Code copied
interactive:
  starting: The cluster is starting…
  take: Control the cluster in interactive mode (t)
  back: Back to the scene (Esc)
  to-slide: Back to the slide (Esc)
  live: Live, from step {step} of the scene
  cluster-view: Cluster view
  yours: The cluster is yours
  rest: This slide has no cluster. Showing the default one.
  paused: Paused. Press ▶ to continue.
  load-failed: The cluster could not be loaded. Check your connection and reload the page.
  reload: Reload
  silent: '{name} silent for'
  was-silent: '{name} was silent for'
  command-line: Command line
  placeholder: kubectl get po, curl web, stop node-2
  help: |-
    kubectl get pods   list pods; kubectl alone lists its commands
    stop node-2        power off a node; undo with start node-2
    cut node-2         disconnect a node; undo with heal node-2
    curl web           call a Service: which pod answers?
    load web 3         give a Deployment 3 CPUs of work; 0 ends it
    vi web.yaml        edit a file; clear, |, >, && and $NAME work too
    Paste a manifest here to apply it. Click an object to edit it.
  docker-unavailable: '{word} isn’t available: the nodes run the containers. Try: {line}'
  scrollback: Show earlier output
  editor-discard: Discard
  editor-command: Editor command
  editor-keys: 'Save: Ctrl+S or Esc :wq'
  editor-failed: The editor could not be loaded. Check your connection and reload the page.
  command-not-found: '{word}: command not found. Type help to list the commands.'
  missing-target: '{verb} needs one of: {names}'
  no-change: 'Nothing to change: {name}'
  did-stop-node: 'Stopped: {name} is powered off. Run “start {name}” to restart it.'
  did-stop: 'Stopped: {name}. “start {name}” brings it back.'
  did-start: 'Started: {name}'
  did-cut: 'Disconnected: {name}. Its pods keep running. “heal {name}” reconnects it.'
  did-heal: 'Reconnected: {name}'
  terminal: Terminal
  output: Output
  cluster: Cluster
  objects: Objects
  hints: Hints
  panes: Panes
  playground-intro: Run kubectl commands, click an object to edit it, or stop a component. You can rewind any mistake.
  to-exercises: All exercises
  inspect: Inspect {name}
  state-on: '{name}: running'
  state-off: '{name}: stopped'
  state-cut: '{name}: disconnected from the API server'
  enter: Enter
  manifest: Paste the manifest here, then Enter
  collapse: Collapse the output
  expand: Expand the output
  save: Save
  interrupt: Stop the command (Ctrl+C)
  stop: Stop {name}
  start: Start {name} again
  cut: Disconnect {name} from the API server
  heal: Reconnect {name}
  controllers: controllers
  scheduler: scheduler
  api-server: API server
  components: Components
  timeline: History
  scene-start: scene
  exercise-start: start
  opened: opened
  client: client
  your-cluster: Your cluster
  read-only: This view is read-only. Run commands in your own terminal and watch them here.
  unheard: '{name} isn’t responding ({why}). Check that it is running. Retrying…'
  unreadable: '{name} can’t be read ({why}). Retrying…'
  forbidden: You aren’t allowed to list and watch {names}, so they aren’t shown. Check your permissions with “kubectl auth can-i --list”.
  ended: Podium has stopped. Restart it and this page will reconnect.
  now: now
  lagging: '{seconds} s behind, {steps} more to show · End: skip to now'
  resume: Resume the simulation
  pause: Pause the simulation
  fast: Ten times faster
  skip: Skip to the next event
  discards-history: A change here discards later steps
  share: Copy a link to this cluster
  link: Link
  link-copied: Copied. The link opens this exact cluster.
  link-ready: The link opens this exact cluster.
  link-too-large: 'This cluster is too large for a link: delete what it doesn’t need, or share the commands.'
  broken: This link is incomplete. Showing the default cluster.
  later: This link needs a newer version of Podium. Showing the default cluster.
  away: This link’s cluster could not be loaded. Showing the default one.
  close: Close
  edit: Edit {name}
  replicas: replicas
  image: image
  cpu: CPU request
  memory: memory request
  expects-cpu: “{value}” is not a valid CPU quantity. Use 2, 0.5 or 500m (millicores).
  expects-memory: “{value}” is not a valid memory quantity. Use 512Mi or 2Gi.
loading:
  cluster: The cluster is starting…
exercises:
  practise: Kubernetes exercises
  first: First exercise
  here: '{done} of {count} solved. Up next:'
  start: Start
  go-on: Continue
  all-solved: All {count} exercises solved
  everyone: Well done!
  own: 'Keep experimenting: stop a component, disconnect a node or scale a Deployment.'
  free: Open the playground
  sheet: Printable worksheet
  reset: Reset progress
  confirm-reset: Reset your progress and discard your saved work on all exercises?
  restart: Restart
  place: '{nth} of {count}'
  all: All exercises
  hint: Hint
  nth-hint: Hint {nth}
  take-file: Insert manifest
  take-line: Insert command
  checklist: Checklist
  nth-condition: Condition {nth}
  met: Done
  unmet: Not done
  control-plane-stopped: The whole control plane is running
  unstable: The result lasts (it is about to change)
  waiting-for: Waiting for the cluster to reach “{goal}”. 10× speeds it up.
  waiting-to-settle: Waiting for the cluster to settle…
  solved: 'Solved: {title}'
  again: Replay
  what: '{count, plural, one {# exercise} other {# exercises}} on a simulated cluster, where you can rewind any mistake.'
  place-label: '{nth} of {count}: list all exercises'
  hint-label: Hint {nth}.
  show-hint: '{count, plural, one {Show the hint} other {Show hint {nth} of {count}}}'
  lesson: 'Lesson:'
  to-lesson: Back to the lesson
  next-exercise: Next exercise
  next-unit: 'Next: {title}'
  results: Copy my results
  uninspected: Inspect an object to see its state here.
  no-objects: No objects match.
  scan: Scan a QR code or open {address}. You don’t need to install anything or sign up.
  who: Which components were involved?
  try: Scan to try it
  begin: Start here
  begin-key: Start the exercise on this slide (t)
  starting: The cluster is starting…
  nobody: Unknown exercise. Run “podium exercises” to list the built-in ones.
  print: Print
  unknown: Exercise “{id}” was not found. Choose one below.
  broken: 'This exercise could not start: {why}'
editor:
  headline: |-
    Write your lesson.
    Get your slides.
  intro: Drop a document with headings here, along with its images. One sentence of each paragraph goes on a slide. You see the rest while you present.
  choose-file: Choose a file
  paste-text: Paste text
  open-example: See an example
  privacy-notice: 'Nothing leaves this computer: no account, no upload. A Word document, or Markdown from Obsidian, Notion, Zettlr or any editor.'
  download-editor: Download this editor
  download-editor-hint: as a single file that works offline.
  drop-hint: Drop to open. Nothing is uploaded
  new-article: |
    # My lesson

    ## First

    Write what you would say, and it becomes slides.
  unsupported-format: This page reads Markdown, plain text, Word documents (.docx) and Jupyter notebooks (.ipynb). Convert a PowerPoint deck, a PDF or a web page with the command “podium import”, or copy and paste its text here. Headings and lists are preserved.
  unreadable: '{name} can’t be read. Save it again in the application that created it, then drop it here.'
  too-large: '{name} unpacks to more than {limit} MB. Split it, or drop its text and images separately.'
  deck-length: '{slides} slides · {minutes} minutes'
  line-message: 'Line {line}: {message}'
  errors-heading: Fix these errors before you hand out the slides. Until then, Present skips slides that may show private content.
  output-refused: Nothing was exported or printed. Fix the errors first.
  mark-public: Mark as public
  mark-public-hint: For a false alarm. Accepts this block as it is, and unhides nothing
  public-rejected: This error can’t be marked as public here. Edit the text instead.
  review-count: '{count} to review'
  dangling-reference: “{word} …” refers to a sentence that isn’t on the slide.
  large-diagram: This diagram is over the limit of {limit} {unit}, so it is shown as code. Split it.
  diagram-characters: characters
  diagram-lines: lines
  diagram-nodes: nodes
  diagram-arrows: arrows
  diagram-cells: cells
  invalid-diagram: This diagram can’t be drawn, so it is shown as code. Check its syntax.
  undo: Undo
  save: Save
  saved: Saved
  changed-on-disk: The file has changed on disk since you opened it, so it was not overwritten. Download your version to keep it, then open the file again.
  download-copy: Download my version
  write-failed: '{name} was not saved: it was moved or deleted, or the browser may not write to it.'
  confirm-discard: '{name} has unsaved changes. Discard them and open {other}?'
  unknown-encoding: '{name} uses an unsupported text encoding (line {line}). Save it as UTF-8 and open it again.'
  hidden-text: Hidden text in {name} was left out.
  invisible-text: 'White or otherwise invisible text in {name} was left out, because it may be an answer. To show it, change its colour.'
  rotated-image: 'An image in {name} is rotated or flipped in Word, but not on the slides. Rotate the image file and insert it again.'
  locations: 'See {list}{more, plural, =0 {} one { and # more place} other { and # more places}}.'
  location-cell: cell {cell}
  location-text: “{text}”
  location-text-under-heading: “{text}” under “{heading}”
  uncroppable-image: A cropped image in {name} was left out because its format can’t be cropped here. Replace it with a PNG or JPEG.
  unsupported-image: 'An image in {name} was left out because it is only linked, or in a format that browsers can’t show (EMF, WMF, TIFF). Insert it as a PNG or JPEG.'
  dropped-chart: 'A chart in {name} was left out. Insert it as an image.'
  dropped-shape: 'Lines, arrows or other shapes in {name} were left out. Insert the drawing as an image.'
  dropped-object: 'An embedded object or field in {name}, such as a spreadsheet or an old-style equation, was left out or is only an image.'
  dropped-header: 'The page headers and footers of {name} were left out.'
  dropped-contents: 'The table of contents of {name} was left out.'
  dropped-output: 'An interactive or HTML output in {name} was left out or is shown as plain text. Display it as an image.'
  shortened-output: 'The middle of a long output in {name} was left out. Print only the lines or rows to show.'
  unknown-symbol: 'A character from a symbol font in {name} has no Unicode form and appears as a question mark. Replace it.'
  simplified-smartart: 'A SmartArt diagram in {name} became a list of its text. To keep its layout, insert it as an image.'
  simplified-colour: 'Text colours in {name} were not kept. Coloured words within a paragraph are highlighted instead.'
  simplified-numbering: 'A list in {name} has a number format that isn’t supported. It uses 1, 2, 3 instead.'
  merged-cells: 'Merged table cells in {name} were split. Their content is repeated in each cell.'
  nested-table: 'A table inside a table cell in {name} became lines of text.'
  pandoc-formatting: 'pandoc can change the list numbers, underlining, gaps, highlights, symbols and tab columns in {name}. Check the slides, or save it as .docx.'
  save-failed: 'Nothing was saved: podium present has stopped or can’t write the file. Restart it, then save again.'
  save-failed-file: 'Nothing was saved: {name} is read-only. Make it writable, then save again.'
  save-failed-folder: 'Nothing was saved: the folder that contains {name} is read-only. Make it writable, then save again.'
  save-failed-full: 'Nothing was saved: the disk is full. Free up space, then save again.'
  save-failed-place: 'Nothing was saved: {name} is a mounted file, as in a container, and can’t be replaced. Copy your text from the editor.'
  save-failed-open: 'Nothing was saved: {name} is open in another program. Close it there, then save again.'
  saves-to: Saves to {name}
  download-hint: Downloads the article with your changes
  download-zip-hint: Downloads the article and its images as a ZIP file that you can reopen here
  downloaded: '{name} was downloaded. Drop it here to continue later.'
  hand-out: Hand out
  print: Print or create a PDF
  print-hint: One slide per page
  print-lesson: Print the lesson
  print-lesson-hint: The full text next to each slide
  single-file: Slides in one file
  single-file-hint: Opens anywhere with a double click
  pptx: PowerPoint file
  pptx-hint: Editable slides, without speaker notes
  pptx-notes: PowerPoint with speaker notes
  pptx-notes-hint: For you. Anyone with the file can read your private speaker notes
  pptx-progress: Creating the PowerPoint file…
  pptx-placeholder: The web editor can’t export this content.
  pptx-incomplete: 'The PowerPoint file lacks a video, scene or image on {count, plural, one {slide} other {slides}} {slides}. To include it, run podium export --format pptx.'
  pptx-images: 'On {count, plural, one {slide} other {slides}} {slides}, a picture is an image instead of editable shapes.'
  pptx-long-links: 'On {count, plural, one {slide} other {slides}} {slides}, a link isn’t clickable, because its URL is too long for PowerPoint.'
  pptx-failed: 'The PowerPoint export failed: {reason}'
  present: Present
  legend-highlight: Yellow
  legend-text: text is on the slides. The rest is public too, unless it is dimmed.
  edit: Edit the text
  done: Done
  article: The article
  remove: Remove
  image: 'Image: {name}'
  slide: 'Slide {number}: {title}'
  title: Title
  slide-not-editable: This slide can’t be changed on its own. Edit its text instead.
  cited-passage: The article says the following. Podium doesn’t check that the slide means the same.
  no-cited-passage: This slide cites no passage of the article.
  click-sentence: Click the sentence to show on the slide. Click + to add another.
  add: Show this sentence too
  slide-content: 'On the slide:'
  break: New slide from here
  keep-as-text: Keep as public text
  keep-as-text-hint: Removes the slide. Its text stays in the article, which readers of the site and the handout see
  merge: Merge with next
  merge-hint: Combines the two slides if they fit
  merge-too-large: The two slides don’t fit on one
  text-too-long: That doesn’t fit on this slide. Shorten it, or start a new slide.
  edit-outdated: This change wasn’t applied, because your previous one changed or removed its slide.
  edit-rejected: This change can’t be applied to this slide alone. Edit its text instead.
  ask-audience: Ask the audience…
  ask-audience-hint: Not on the slide, but public, like the article’s text
  question: Your question
  add-question: Add public question
  hide: Hide
  hide-block: Hide the whole block
  hide-block-hint: This slide shares a block, such as a table, code or an included file, with other slides. All of it is left out until you restore it
  hide-hint: Left out of all output until you restore it
  previous: Previous slide
  next: Next slide
  close: Close
  notes: Presenter view
  end: End
  notes-placeholder: The article’s text and your speaker notes appear here when the slides are shown.
  up-next: Next
  until: |-
    this slide until {slide}
    all until {all}
  of: '{number} of {all}'
  scene-placeholder: Animated scene
  scene-unavailable: Run podium present to see this scene.
  file-missing: 'is missing: drop it into the editor'
  custom-slide-unavailable: contains code, which the web editor doesn’t run. Use podium present to see it
  font-missing: The font {name} is not installed. Install it, or drop its file here and use the file name in the article.
  directive-title: Title
  directive-question: Audience question (public)
  directive-text: Article text (public)
  directive-skip: Speaker notes (private)
  directive-hide: Hidden
  directive-hide-start: Hidden from here
  directive-hide-end: Hidden up to here
  directive-public: Marked as public
  directive-together: Merged with next
  directive-break: New slide
  directive-minutes: Minutes
  directive-layout: Layout
  directive-end: Last slide
  directive-picture: Image
  directive-note: Speaker note (private)
  directive-answer: Answer
  preview:
    intro:
      title: In the evening the way is longer
      text: In the evening the blue is lost on the way, and what arrives is red.
      notes: At noon the light crosses the air by the shortest way. Later it comes from the side.
    summary:
      title: What to take home
      items: |-
        White light has all colours
        Air throws the blue to all sides
        A long way through the air leaves the red
    experiment:
      title: Try it yourself
      text: Put a few drops of milk into a glass of water, and shine a torch through it.
      notes: From the side the water looks blue.

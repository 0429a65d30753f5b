scene:
  problem: La scène {name} ne peut pas être jouée.
  controls:
    label: Scène
    previous: Étape précédente
    next: Étape suivante
    play: Lecture
    pause: Pause
    scrub: Étape
    position: Étape {step} sur {count}
    live: En direct
    take: 'Prendre la main : le cluster continue de tourner (t)'
    speed: Vitesse
  role:
    leads: leader
    follows: follower
    alone: isolé
    stopped: arrêté
  board:
    watches: watch des
    broken: coupé
    waits: 'délai : {seconds, number} s sur {of, number} s'
    timed-out: délai dépassé
    of-members: '{count, plural, =1 {un} =2 {deux} other {#}} sur {all, plural, =3 {trois} =5 {cinq} other {#}}'
    times: '{count, number} événements'
    visitor: visiteur
    at-least: min. {count, number}
    at-most: max. {count, number}
    name: serveur d’API
    kernel: noyau
    registry: registre
    kubelets: un kubelet sur chaque nœud
    each-node: sur chaque nœud
    remembers: etcd stocke tous les objets
    cloud: API du cloud
    load-balancer: load balancer
    port: nodePort {port}
    rule: 'web → l’un des {count, number}'
    ready: prêts
    wanted: total
  chart:
    others: autres
    node-lifecycle-controller: contrôleur de nœuds
    night:
      believed: 'serveur d’API : ce que croit le cluster'
      actual: 'Machine : la réalité'
      heartbeat: heartbeat
      no-power: plus de courant
      silence: de silence
      answered: Chaque visiteur est servi
      unanswered: 'Environ 1 visiteur sur {total, number} sans réponse'
      visitors: visiteurs
      balancer: load balancer
      check-passes: 'health check : réussi'
      check-fails: 'health check : échec'
      other-nodes: autres nœuds
      about: environ
      not-ready: non prêt
      taint: taint
      taint-effect: 'taint : {effect}'
      no-execute: Évince les pods quand leur tolérance expire
      watch: watch
      clue: Indice {number, number}
      toleration: La tolérance de {pod} dure {tolerationSeconds, number} s
      spare: '{target} a {count, number} CPU libres'
      left: restantes
      desired: souhaité
      current: actuel
      still-counts: '{pod} compte encore'
      missing: '{count, plural, one {il manque # pod} other {il manque # pods}}'
      evicts: évince
      creates: en crée {count, number}
      no-node: sans nœud
      scheduler: scheduler
      binds: affecte
      share: '{count, number} sur {total, number}'
      copies: copies en marche
      unnoticed: nul ne le sait
      waiting: 'tolérance de {pod} : {node} peut revenir'
      starting: '{next} démarre'
      others-answer: '{one} et {other} servent tous les visiteurs'
      time: '{hour} h {minute}'
      healthy: '{node} envoie un heartbeat toutes les {seconds, number} s, ce qui remet un chronomètre à zéro. Dans le serveur d’API, {node} et le pod {pod} sont Ready. Un load balancer répartit les visiteurs entre les nœuds.'
      silent: '{node} n’a plus de courant, et le chronomètre tourne. Dans le serveur d’API, {node} et le pod {pod} restent Ready. Le health check du load balancer écarte {node}, mais les règles du noyau des autres nœuds envoient encore à {pod} environ un visiteur sur {total, number}, sans réponse.'
      tainted: 'Après {unknownAt, number} s, le contrôleur de nœuds marque {node} NotReady, lui pose un taint {effect} et marque le pod {pod} non prêt.'
      endpoints: 'Le contrôleur d’EndpointSlice reçoit un événement sur le pod {pod}, et le marque non prêt dans l’EndpointSlice. {one} et {other} restent prêts.'
      rules: 'kube-proxy reçoit un événement sur l’EndpointSlice, et réécrit les règles du noyau. Chaque visiteur du load balancer va désormais vers {one} ou {other}.'
      tolerated: 'Un chronomètre décompte les {tolerationSeconds, number} s de tolérance du pod {pod}. Le contrôleur de ReplicaSet compte {total, number} pods, dont {pod} : il n’en manque aucun.'
      evicted: 'Le chronomètre arrive à zéro, et le contrôleur d’éviction évince le pod {pod}, qui passe en Terminating.'
      created: 'Le contrôleur de ReplicaSet ne compte que {one} et {other}. Il crée le pod {next}, qui n’a pas encore de nœud.'
      scheduled: 'Le scheduler reçoit un événement sur le pod {next}. {node} a un taint et {target} a de la place : il affecte {next} à {target}.'
      running: 'Le kubelet de {target} reçoit un événement sur le pod {next}, le démarre et le déclare Ready.'
      repaired: 'Une frise des visiteurs du load balancer : pendant environ {unknownAt, number} s, environ un sur {total, number} reste sans réponse. Pendant {tolerationSeconds, number} s de plus, {one} et {other} servent tous les visiteurs. Puis {next} démarre.'
    stage:
      filter: Filtrer
      score: Noter
      preempt: Préempter
      bind: Affecter
    requested: réservé
    free: '{count, plural, one {# libre} other {# libres}}'
    percent: '{value, number} %'
    plugin: '{name, select, NodeResourcesFit {Que reste-t-il de libre ?} NodeResourcesBalancedAllocation {CPU et mémoire équilibrés ?} PodTopologySpread {Loin des autres réplicas ?} TaintToleration {Aucun taint à éviter ?} ImageLocality {Image déjà présente ?} NodeAffinity {Labels préférés ?} InterPodAffinity {Près des bons pods ?} other {Autre préférence}}'
    plugin-heading: '{name, select, NodeResourcesFit {Libre} NodeResourcesBalancedAllocation {Équilibre} PodTopologySpread {Répart.} TaintToleration {Sans taint} ImageLocality {Image} NodeAffinity {Affinité} InterPodAffinity {Inter-pods} other {Autre}}'
    no-label: sans label {name}
    quantity: '{count, number} {unit, select, cpu {CPU} gpu {GPU} GiB {Gio} MiB {Mio} pods {{count, plural, one {pod} other {pods}}} other {{unit}}}'
    free-quantity: '{quantity} {count, plural, one {libre} other {libres}}'
    victims: '{kind, select, named {{names}} unnamed {d’autres pods} other {{names} et d’autres pods}}'
    jar:
      fits: convient
      full: plein
      lacks: 'pas de {resource, select, gpu {GPU} memory {mémoire} storage {stockage} other {{resource}}}'
      only: '{count, plural, other {reste}} {quantity}{resource, select, cpu { de CPU} memory { de mémoire} storage { de stockage} other {}}'
      tainted: a un taint
      tolerated: taint toléré
      has: porte {labels}
      hosts: a {pods}
      matches: conforme
      no-match: non conforme
      missing-claim: PVC absent
      admitted: admis
      free: '{resource, select, cpu {de CPU } memory {de mémoire } other {}}libre'
      with: '{share} avec {pod}'
      the-pod: le pod
      pinned: épinglé ici
      only-fit: seul à convenir
      alone: seul
      room: '{leaders, plural, =0 {plus rempli} =1 {le plus libre} other {aussi libre}}'
      replicas: '{count, plural, one {un réplica} other {# réplicas}}'
      both-free: '{length, select, long {libre : CPU {cpu}, mémoire {memory}} other {CPU {cpu}, RAM {memory}}}'
      random: tiré au sort
      equal: à égalité
      no-taint: aucun taint à éviter
      fewer-pods: '{count, plural, =0 {aucun pod {selector}} other {moins de pods {selector}}}'
      fewer-replicas: '{count, plural, =0 {aucun autre réplica} other {moins de réplicas}}'
      fuller: '{resource, select, cpu {moins de CPU libre} memory {moins de mémoire libre} other {plus rempli}}'
      emptier: '{rank, select, first {le plus libre} other {plus libre}}, mais {reason}'
      better: '{plugin, select, NodeResourcesBalancedAllocation {mieux équilibré} PodTopologySpread {répartit mieux} TaintToleration {moins de taints} NodeAffinity {préféré} InterPodAffinity {meilleurs voisins} ImageLocality {moins à télécharger} other {plus de points}}'
      worse: '{plugin, select, NodeResourcesBalancedAllocation {moins équilibré} PodTopologySpread {répartit moins bien} TaintToleration {a un taint à éviter} NodeAffinity {moins apprécié} InterPodAffinity {moins bons voisins} ImageLocality {plus à télécharger} other {moins de points}}'
      preempts: préempte {pods}
      would-preempt: 'évincerait un pod de priorité {priority, number}'
      none-lower: '{reason}, aucun pod moins prioritaire'
    rule:
      or: ou
      needs: exige {what}
      prefers: 'préfère {labels}{weight, plural, =0 {} other { (poids #)}}'
      volume: son volume exige {labels}
      tolerates: tolère {taints}
      priority: 'priorité {priority, number}'
      request: '{quantity} {resource, select, cpu {CPU} other {de stockage}}'
      assumed: compte pour 100m CPU
      every-taint: tous les taints
      never-preempts: ne préempte jamais
      hostPort: exige le port {selector} de l’hôte
      spread: 'répartition : écart {mode, select, required {} other {souhaité }}d’au plus {maxSkew, number} par {topology, select, node {nœud} other {{topology}}}{minDomains, plural, =0 {} other {, minDomains #}}'
      podAffinity: 'affinité : {mode, select, required {toujours} other {de préférence}} avec un pod {selector}{topology, select, node {} other { (même {topology})}}'
      podAntiAffinity: 'anti-affinité : {mode, select, required {jamais} other {si possible pas}} avec un {subject, select, same {autre } other {}}pod {selector}{topology, select, node {} other { (même {topology})}}'
      refusal: l’anti-affinité d’un autre pod l’écarte
      name: '{kind, select, spread {répartition} podAffinity {affinité de pod} hostPort {port de l’hôte} other {anti-affinité}}'
      room: 'exige {resource, select, pods {une place pour un pod} cpu {{quantity} de CPU sur un même nœud} memory {{quantity} de mémoire sur un même nœud} storage {{quantity} de stockage sur un même nœud} other {{quantity} sur un même nœud}}'
      intolerant: ne tolère pas le taint {taint}
      cordon: jamais sur un nœud non planifiable
      claim: exige un PVC lié
    kubelet-stage:
      filter: Admettre
      bind: Lancer
    would-wait: Sur un vrai cluster, un tel pod attend
    may-differ: Le résultat réel peut être différent
    ignored: 'Ignoré : {names}'
    unchecked: '{effect} ignoré'
    already-has: '{rival} héberge déjà {pods}'
    avoided-pods: '{count, plural, one {un pod} other {# pods}} {form, select, unnamed {à éviter} other {{app}}}{topology, select, node {} other { (même {topology})}}'
    row:
      same: Égal partout
      anti-affinity: Anti-affinité
      volume: Volume accessible ?
      no-execute: NoExecute toléré ?
      eligible: '{length, select, long {Éligible pour le DaemonSet ?} other {Éligible ?}}'
      cordon: Pas de cordon ?
      taints: Taints tolérés ?
      labels: Labels conformes ?
      resource: '{resource, select, pods {Une place pour un pod ?} memory {{quantity} de mémoire {count, plural, one {libre} other {libres}} ?} storage {{quantity} de stockage {count, plural, one {libre} other {libres}} ?} other {{quantity} {count, plural, one {libre} other {libres}} ?}}'
      hostPort: Port {selector} libre ?
      spread: 'Écart {length, select, long {d’au plus} other {≤}} {maxSkew} par {topology, select, node {nœud} other {{topology}}} ?'
      skew-count: '{length, select, long {Pods par {topology, select, node {nœud} other {{topology}}}, avec lui} other {Pods, avec lui}}'
      skew-min: '{length, select, long {Minimum par {topology, select, node {nœud} other {{topology}}}} other {Minimum}}'
      podAffinity: '{length, select, long {Un pod {selector} {topology, select, node {ici} other {(même {topology})}} ?} other {Près d’un pod visé ?}}'
      podAntiAffinity: '{length, select, long {Aucun pod {selector} {topology, select, node {ici} other {(même {topology})}} ?} other {Aucun pod visé ?}}'
      refusal: '{length, select, long {Aucune anti-affinité d’un autre pod ?} other {Aucun refus ?}}'
      filters: '{others, plural, =0 {Filtres} other {Autres filtres}}'
      share: '{resource, select, cpu {CPU restant} other {Mémoire restante}}'
      assumed-share: '{resource, select, cpu {CPU restant (100m supposés)} other {Mémoire (200Mi supposés)}}'
      short-mean: Moyenne
      mean: Moyenne disponible
      preferred-label: 'Label {name} préféré ?'
      weights: Poids satisfaits
      affinity-points: Points d’affinité
      score: '{name, select, NodeResourcesFit {Part libre} NodeResourcesBalancedAllocation {Ressources équilibrées} PodTopologySpread {Répartition des pods} TaintToleration {Aucun taint à éviter} ImageLocality {Image déjà présente} NodeAffinity {Affinité de nœud} InterPodAffinity {Affinité entre pods} other {{name}}}'
      scores: '{others, plural, =0 {Tous les scores} other {Autres scores}}'
      total: Total
      tie: 'Total : égalité{length, select, long {, au sort} other {}}'
      victims: Pods à évincer
      priority: Leur priorité maximale
    rejected: '{cause, select, NodeResourcesFit {{resource, select, pods {Trop de pods} cpu {CPU insuffisant} memory {Mémoire insuffisante} other {Manque de {resource}}}} NodeUnschedulable {non planifiable} TaintToleration {taint non toléré} NodeAffinity {mauvais labels} VolumeBinding {volume ailleurs} hostPort {port occupé} spread {écart élevé} podAffinity {sans affinité} podAntiAffinity {anti-affinité} refusal {anti-affinité} other {{cause}}}'
    verdict: >-
      {cause, select,
      NodeUnschedulable {{length, select, long {non planifiable} other {fermé}}}
      TaintToleration {taint{length, select, long { non toléré} other {}}}
      NodeAffinity {{length, select, long {mauvais } other {}}labels}
      VolumeBinding {volume{length, select, long { ailleurs} other {}}}
      unboundClaim {PVC non lié}
      hostPort {port {length, select, long {{selector} } other {}}pris}
      spread {écart {length, select, long {prévu de } other {}}{skew, number} > {maxSkew, number}}
      podAffinity {{length, select, long {aucun pod {selector}} other {pod absent}}}
      podAntiAffinity {anti-affinité}
      refusal {anti-affinité}
      PodOSNotSupported {autre OS}
      PodOSSelectorNodeLabelDoesNotMatch {autre OS}
      other {{cause}}}
    no-room: saturé
    none-free: '{resource, select, cpu {aucun CPU libre} gpu {aucun GPU libre} pods {trop de pods} memory {mémoire pleine} storage {stockage plein} other {pas de {resource} libre}}'
    evicted: '{pods} {count, plural, one {évincé} other {évincés}}'
    it: il
    other-candidates: ses rivaux
    long-name: '[nom]'
    reason: >-
      {subject} {cause, select,
      NodeResourcesFit {resterait moins rempli}
      memory {garde plus de mémoire}
      NodeResourcesBalancedAllocation {convient mieux au rapport CPU–mémoire du pod}
      replicas {a moins de réplicas}
      PodTopologySpread {répartit mieux les pods}
      TaintToleration {a moins de taints gênants}
      NodeAffinity {répond mieux aux labels préférés}
      podAffinity {est voisin de plus de pods préférés}
      InterPodAffinity {respecte mieux les affinités entre pods}
      ImageLocality {a moins d’images à télécharger}
      other {a un meilleur score {cause}}} que {rival}
    skipped: non testé
    cordoned: cordon
    is-tolerated: '{name} toléré'
    unlabelled: absent
    no-pod: aucun pod visé
    none: aucun
    hidden-node: un nœud non dessiné
    first-pod: le premier
    nearby: '{kind, select, hostPort {pris par {pods}} refusal {refusé par {pods}} other {{pods} {count, plural, one {est} other {sont}} {domain, select, node {ici} other {dans {domain}}}}}'
    none-lower: aucune priorité inférieure
    no-use: sans effet
    lowest: '{value, number}, la plus basse'
    domain: '{name} : {count, plural, one {# pod} other {# pods}} {selector}'
    bound-domain: '{name} avait {count, plural, one {# pod} other {# pods}} {selector}'
    more-nodes: '{count, plural, one {# autre nœud non dessiné} other {# autres nœuds non dessinés}}'
    more-filtered: '{count, plural, one {# autre nœud} other {# autres nœuds}} : {rejected, plural, =0 {aucun écarté} one {# écarté} other {# écartés}}'
    other-nodes: les autres
    advantage: '{plugin, select, NodeResourcesFit {part libre plus grande} NodeResourcesBalancedAllocation {meilleur équilibre CPU–mémoire} PodTopologySpread {meilleure répartition} TaintToleration {moins de taints gênants} NodeAffinity {meilleure affinité de nœud} InterPodAffinity {meilleure affinité entre pods} other {meilleur score {plugin}}} que sur {rival}'
    watch: watch {subject}
    revision-heading: révision
    by: par {name}
    api-server: serveur d’API
    for-pods: des pods
    watches: watches
    no-revision: aucune révision
    number: '{value, number}'
    kubelets: '{count, number} kubelets'
    pipes:
      what-if: Imaginons…
      question: « Du nouveau ? »
      answer: « Non. »
      scheduler: scheduler
      revision: révision {number}
      pod-created: '{pod} créé'
      pod-bound: '{pod} : {node}'
      no-node: sans nœud
      alt:
        polling: Et sans watch ? Le scheduler demande « Du nouveau ? » au serveur d’API, de plus en plus vite, et la réponse est toujours « Non. »
        opened: Le scheduler demande une fois tous les pods, et deux kubelets ceux de leur nœud. Chaque requête reste ouverte comme un tuyau, tout comme celle du serveur d’API à etcd. Les trois clients dorment.
        created: Le contrôleur de ReplicaSet crée le pod {pod}. Le serveur d’API l’écrit dans etcd, à la révision {revision}.
        cached: etcd envoie la révision {revision} par son tuyau au serveur d’API, où la fiche du pod {pod} apparaît, sans nœud.
        added: Le pod {pod} est la révision {revision} dans etcd, et sa fiche est sans nœud. Une enveloppe va d’etcd au serveur d’API, puis au scheduler, qui reçoit {schedulerEvent} et se réveille. Les kubelets dorment.
        bound: Le scheduler écrit {node} sur la fiche du pod {pod}. Le serveur d’API l’écrit dans etcd, à la révision {revision}.
        matched: La révision {revision} va d’etcd au serveur d’API, qui envoie deux enveloppes. Le scheduler reçoit {schedulerEvent}. Le kubelet de {node} reçoit {kubeletEvent} et se réveille. L’autre kubelet dort.
        fan-out: Le serveur d’API a {etcdWatches, number} watch des pods sur etcd, et {kubelets, number} watches en partent vers autant de kubelets. Seul celui de {node} reçoit l’enveloppe du pod {pod}.
    duration: '{minutes, plural, =0 {} other {# min }}{seconds} s'
    rules:
      api-server: serveur d’API
      controller: contrôleur d’EndpointSlice
      name: règles du noyau
      every-node: une roue par nœud
      visitor-count: '{count, plural, one {# visiteur} other {# visiteurs}}'
      alt:
        listed: Le contrôleur d’EndpointSlice écrit l’EndpointSlice du Service {service} dans le serveur d’API. Elle liste les pods prêts {pods}.
        written: Sur chaque nœud, kube-proxy est notifié de l’EndpointSlice et écrit les règles du noyau, dessinées comme une roue à parts égales pour {pods}.
        visited: Pendant que kube-proxy dort, la roue tourne pour chacun des {count, number} visiteurs. Ils atteignent les pods {pods}.
    chain:
      kubectl: vous, avec kubectl
      kube-scheduler: scheduler
      kubelet: kubelets
      nodes: nœuds
      replicas: 'replicas: {replicas, number}'
      no-node: sans nœud
      watch: watch
      write: écriture
      alt:
        deployment: 'Le serveur d’API est un tableau d’affichage, à côté duquel se tiennent cinq acteurs. Avec kubectl, vous y écrivez la première fiche : le Deployment {name}, qui demande {replicas, number} réplicas.'
        replicaset: 'Un événement de watch réveille le contrôleur de Deployment, dans kube-controller-manager. Il écrit une deuxième fiche : un ReplicaSet de {replicas, number} réplicas.'
        pods: Un événement de watch réveille le contrôleur de ReplicaSet, lui aussi dans kube-controller-manager. Il écrit une fiche pour chacun des pods {pods}. Ils sont Pending, et sans nœud.
        bound: 'Un événement de watch réveille le scheduler. Il écrit un nœud sur les fiches de {pods} : {nodes}. Les pods restent Pending, et les nœuds sont vides.'
        ready: Un événement de watch réveille les kubelets de {nodes}. Les pods {pods} démarrent sur ces nœuds, puis chaque kubelet écrit Ready sur la fiche de son pod.
        summary: 'Les flèches zigzaguent entre le serveur d’API et cinq acteurs : kubectl, le contrôleur de Deployment, le contrôleur de ReplicaSet, le scheduler et les kubelets. Aucune flèche ne relie deux acteurs.'
    rollout:
      wants: en veut
      state: '{appearance, select, ready {Ready} starting {démarre} other {s’arrête}}'
      visitors: Côté visiteurs
      errors: '{count, plural, =0 {aucune erreur} one {# erreur} other {# erreurs}}'
      share: '{tag} : {share, number, percent}'
      alt: 'Le ReplicaSet de {image} en veut {replicas, number}, en a {ready, number} Ready et reçoit {share, number, percent} des visiteurs.'
  rejection:
    subject: '{form, select, single {{first}} pair {{first} et {second}} every {tous les nœuds} number {{count, number}} other {{count, plural, one {un nœud} other {# nœuds}}}}'
    clause: >-
      {cause, select,
      NodeUnschedulable {{count, plural, one {nœud non planifiable} other {nœuds non planifiables}}}
      TaintToleration {taint non toléré}
      NodeAffinity {mauvais labels}
      NodeResourcesFit {{resource, select, pods {trop de pods} cpu {CPU insuffisant} gpu {GPU insuffisants} memory {mémoire insuffisante} storage {stockage insuffisant} other {manque de {resource}}}}
      VolumeBinding {volume inaccessible}
      hostPort {port {selector} déjà utilisé}
      spread {maxSkew {maxSkew, number} dépassé par {topology, select, node {nœud} other {{topology}}}}
      noDomain {pas de label {topology}}
      podAffinity {aucun pod {selector}{topology, select, node {} other { de même {topology}}}}
      podAntiAffinity {déjà un pod {selector}{topology, select, node {} other { de même {topology}}}}
      refusal {anti-affinité d’un autre pod}
      other {échec à {cause}}} ({subject})
    none: tous les nœuds conviennent
    missing-claim: le PVC du pod n’existe pas, ou est en cours de suppression
    unbound-claim: le PVC du pod n’est pas lié, car aucun volume ne lui correspond
    tolerates: '{pod} tolère {form, select, single {le taint du nœud {node}} other {les taints {count, plural, one {d’un nœud} other {de # nœuds}}}}'
    other-filters: 'autres filtres ({count, number})'
    list: '{first}, {rest}'
  binding:
    single: '{pod} tient sur {node}, le seul nœud{taint, select, tolerated {, et tolère son taint} discourages {. Un taint PreferNoSchedule ne l’écarte pas} other { : il n’y a rien à départager}}.'
    labelled: '{pod} va sur {node}, le seul nœud qui porte {labels}.'
    filtered: 'Seul {node} peut accueillir {pod} : {reasons}.'
    which: qui
    scored: '{pod} va sur {node}{outcome, select, clause {, {reason}} different { : {reason}} other { : tirage au sort entre {among, select, replicas {les nœuds qui ont le moins de réplicas} other {{count, number} nœuds à égalité}}}}.'
    tolerated: '{scored} {pod} tolère le taint du nœud.'
    with-filter: '{scored} Filtrage : {filter}.'
    remaining: '{pod} va sur {node}, {outcome, select, equal {tiré au sort parmi les} other {le meilleur des}} nœuds restants : {filter}.'
    preempted: 'Faute de place, {pod} a préempté {victims} sur {node}{outcome, select, lowest {, où la priorité évincée est la plus basse} other { : sa priorité ({priority, number}) est plus haute}}.'
    pinned: '{pod} va sur {node} : le DaemonSet l’a lié à ce nœud.'
  change:
    cordoned: '{node} est fermé (cordon)'
    uncordoned: '{node} est rouvert (uncordon)'
    tolerates: '{pod} tolère le taint {taint}'
    no-toleration: '{pod} ne tolère plus le taint {taint}'
    cpu: '{pod} demande maintenant {value} {count, plural, other {CPU}}'
    memory: '{pod} demande maintenant {value} de mémoire'
    replicas: Il y a maintenant {value} réplicas
    wins: '{change}, {effect, select, same {mais {node} l’emporte toujours} other {donc {node} l’emporte}}'
    goes-to: '{change}, {effect, select, same {mais {pod} va toujours} added {et {pod} va} other {donc {pod} va}} sur {node}'
    pending: '{change}, {effect, select, same {mais toujours aucun} added {mais aucun} other {donc aucun}} nœud ne convient. {pod} reste Pending.'
    plain: '{result}.'
    with-reason: '{result} : {reason}.'
    ruled-out: '{plugin, select, NodeResourcesFit {{node} n’a pas la place} InterPodAffinity {une règle d’affinité entre pods exclut {node}} PodTopologySpread {une contrainte de répartition exclut {node}} other {{plugin} exclut {node}}}'
    only: aucun autre nœud ne convient
    preempts: des pods moins prioritaires sont préemptés
    tie: tirage au sort après une égalité
  writer:
    kubectl: kubectl
    deployment-controller: contrôleur de Deployment
    replicaset-controller: contrôleur de ReplicaSet
    daemonset-controller: contrôleur de DaemonSet
    job-controller: contrôleur de Job
    namespace-controller: contrôleur de namespace
    serviceaccount-controller: contrôleur de ServiceAccount
    garbage-collector-controller: garbage collector
    endpointslice-controller: contrôleur d’EndpointSlice
    node-lifecycle-controller: contrôleur de nœuds
    taint-eviction-controller: contrôleur d’éviction
    kube-controller-manager: kube-controller-manager
    cloud-controller-manager: cloud-controller-manager
    kube-scheduler: scheduler
    kubelet: kubelet
    container-runtime: runtime de conteneurs
    kube-proxy: kube-proxy
    kube-apiserver: serveur d’API
    etcd: etcd
  watch:
    watchers: '{count, plural, one {Un client} other {# clients}}'
    controller: contrôleur {name}
    parts: '{first} · {last}'
    list: '{first}, {last}'
    writer: '{program, select, kubectl {{name}} etcd {etcd} other {{writers, plural, one {Le {name}} other {Les {name}s}}}}'
    writes:
      created: '{writer} {writers, plural, one {crée} other {créent}} {named}.'
      bound: '{writer} affecte {named}{hasDetail, select, true { à {detail}} other {}}.'
      changed: '{writer} {writers, plural, one {modifie} other {modifient}} {hasDetail, select, true {le champ {detail} dans } other {}}{named}.'
      labelled: '{writer} pose le label {detail} sur {named}.'
      unlabelled: '{writer} retire le label {detail} sur {named}.'
      reported: '{writer} {writers, plural, one {signale} other {signalent}} que {named} {objects, plural, one {est} other {sont}} {isNoun, select, true {en } other {}}{status}.'
      restarted: '{writer} {writers, plural, one {signale} other {signalent}} que {named} {objects, plural, one {est} other {sont}} {isNoun, select, true {en } other {}}{status}, après {restarts, plural, one {un redémarrage} other {# redémarrages}}.'
      column: '{writer} {writers, plural, one {met} other {mettent}} à jour {named} : {detail} passe à {after}.'
      recorded: '{writer} {writers, plural, one {enregistre} other {enregistrent}} {objects, plural, one {l’Event} other {les Events}} {detail}.'
      hastened: '{writer} {writers, plural, one {met} other {mettent}} fin au délai de grâce pour {named}.'
      tainted: '{writer} pose un taint sur {named}.'
      untainted: '{writer} retire un taint sur {named}.'
      scaled: '{writer} {direction, select, down {réduit} other {augmente}} {named} à {replicas}.'
      ready: '{writer} {writers, plural, one {signale} other {signalent}} que {named} {objects, plural, one {est} other {sont}} Ready.'
      unready: '{writer} {writers, plural, one {signale} other {signalent}} que {named} {objects, plural, one {n’est} other {ne sont}} plus Ready.'
      finished: '{writer} {writers, plural, one {signale} other {signalent}} l’état {result} pour {named}.'
      status: '{writer} {writers, plural, one {écrit} other {écrivent}} un nouveau statut pour {named}.'
      terminating: '{writer} {writers, plural, one {marque} other {marquent}} seulement {named} d’un deletionTimestamp.'
      held: '{writer} {writers, plural, one {veut} other {veulent}} supprimer {named}, mais {hasDetail, select, true {le finalizer {detail}} other {un finalizer}} {objects, plural, one {le} other {les}} retient.'
      deleted: '{program, select, etcd {Le bail expire pour {named}} other {{writer} {isApiServer, select, true {supprime {named} d’etcd} other {{writers, plural, one {fait} other {font}} supprimer {named} par le serveur d’API}}}}.'
      finalized: '{writer} retire le dernier finalizer, ce qui supprime {named}.'
      mixed: '{writer} {writers, plural, one {modifie} other {modifient}} {named}{deleted, plural, =0 {} one {, dont un est supprimé} other {, dont # sont supprimés}}.'
    refused: 'Le serveur d’API répond {status}{reason, select, Conflict { : l’objet a changé depuis sa lecture} other {}}. Sans révision, il n’y a pas d’événement.'
    failed: La commande échoue avant son écriture. Sans révision, il n’y a pas d’événement.
    unchanged: 'La requête ne change rien : le serveur d’API n’écrit rien dans etcd. Il n’y a ni révision ni événement.'
    not-sent: La commande n’écrit rien. Il n’y a ni révision ni événement.
    converted: '{subject} {count, plural, one {reçoit} other {reçoivent}} {type}, à cause du sélecteur.'
    offline: '{subject} {count, plural, one {est} other {sont}} hors ligne.'
    other-namespace: '{subject} {count, plural, one {suit} other {suivent}} un autre namespace.'
    cards:
      created: création
      bound: sur {node}
      ready: Ready
      unready: non Ready
      restarts: '{status}, {count, plural, one {# relance} other {# relances}}'
      terminating: Terminating
      grace: délai de grâce {seconds} s
      held: finalizer en attente
      finalized: suppression finale
      deleted: '{kind, select, Pod {supprimé} other {suppression}}'
      changed: modification
      removed: '{item} retiré'
      conditions: '{count, number} conditions'
      failed: échec
      unchanged: sans changement
    actions:
      sleep: '{seconds, plural, one {# seconde s’écoule} other {# secondes s’écoulent}}.'
      stop: '{target, select, scheduler {Le scheduler s’arrête} controllers {Les contrôleurs s’arrêtent} other {{target} s’arrête}}. Rien n’est écrit dans etcd, donc aucun client ne l’apprend.'
      start: '{target, select, scheduler {Le scheduler démarre et relit} controllers {Les contrôleurs démarrent et relisent} other {{target} démarre, et son kubelet relit}} l’état actuel des objets.'
      cut: '{target} est coupé du serveur d’API. Rien n’est écrit dans etcd, donc aucun client ne l’apprend.'
      heal: '{target} joint de nouveau le serveur d’API, et son kubelet rattrape son retard.'
      other: La commande n’écrit rien dans etcd, donc aucun client ne l’apprend.
      stop-server: Le serveur d’API s’arrête, ce qui ferme tous les watches.
      start-server: Le serveur d’API redémarre avec un watch cache neuf, sans aucun événement passé.
      exec: La commande s’exécute dans le conteneur. Rien n’est écrit dans etcd, donc aucun client ne l’apprend.
    unschedulable: 'Aucun nœud pour {object} : « {reasons} ».'
    rejected: 'Le kubelet rejette {object} : « {reason} ».'
    replica-failure: 'Impossible de créer un pod pour {object} : « {reason} ».'
    not-modelled: 'Non simulé : {names}'
    stalls:
      provisioner: 'le provisionneur{count, plural, one {, donc le PersistentVolumeClaim reste sans volume} other {}}'
      election: 'l’élection du leader{count, plural, one {, donc le scheduler et les contrôleurs n’ont pas de Lease} other {}}'
      cloud: 'le load balancer{count, plural, one {, donc le Service n’a pas d’IP externe} other {}}'
      metrics: 'les métriques hors CPU{count, plural, one {, donc l’autoscaler n’applique que ses bornes} other {}}'
      admission: 'une partie de l’admission du kubelet{count, plural, one {, donc un pod reste Pending} other {}}'
    received: '{subject} {count, plural, one {reçoit} other {reçoivent}} {type}.'
    expired: '{subject} {count, plural, one {demande} other {demandent}} les événements après {revision}. Le nouveau watch cache ne remonte pas si loin : 410 Gone.'
    relisted: 'Les événements après {revision} sont perdus : {first} et {last}.'
    relist:
      listed: '{isNamed, select, true {{subject}} other {le client}} {count, plural, one {relit} other {relisent}} tout'
      dropped: '{count, plural, one {retire} other {retirent}} {objects}'
      added: '{count, plural, one {découvre} other {découvrent}} {objects}'
      updated: '{count, plural, one {met} other {mettent}} à jour {objects}'
      unchanged: 'ne {count, plural, one {trouve} other {trouvent}} aucun changement'
    outcomes:
      objects: '{count, number} objet{count, plural, one {} other {s}}'
      counted: 'Le contrôleur compte {current, plural, one {# pod} other {# pods}} sur {desired} : il crée {objects}.'
      surplus: 'Le contrôleur compte {current, plural, one {# pod} other {# pods}} au lieu de {desired} : il supprime {objects}.'
      named: '{capitalized, select, other {}}{position, select, first {L} other {l}}{count, plural, one {{isVowel, select, true {’} other {e }}} other {es }}{objects}'
      field: 'Dans {object}, {detail} passe de {before} à {after}.'
      endpoints: '{object} {change, select, replaced {liste maintenant {names} au lieu de {replaced}} removed {ne liste plus {names}} added {liste maintenant aussi {names}} ready {marque maintenant {names} comme Ready} unready {marque maintenant {names} comme non Ready} other {liste maintenant {names}}}.'
      unchanged: 'Aucun {kind, select, pod {pod} Node {nœud} other {objet {kind}}} n’a changé.'
      untouched: '{verb, select, patch {Le patch} label {Le label} annotate {L’annotation} cordon {Le cordon} taint {Le taint} other {La commande}} n’a changé aucun {kind, select, pod {pod} Node {nœud} other {objet {kind}}}.'
    unwatched: Cette diapositive ne suit que les {resources}.
    skipped: 'Non affichées : les autres ressources et les révisions de routine dans etcd.'
    resumed: '{subject} {count, plural, one {reprend} other {reprennent}} à {versions, plural, one {la resourceVersion {resourceVersion}} other {leur dernière resourceVersion}}. {hasEvents, select, true {Le watch cache rejoue les événements manqués, dans l’ordre.} other {Aucun événement manqué ne correspond.}}'
    simplified: 'Omis : les champs mineurs, et les écritures des contrôleurs ailleurs. +N compte les autres MODIFIED.'
  timeline:
    listed: listé
    empty-list: rien
    unnamed: '{kind, select, pod {{count, plural, one {# pod} other {# pods}}} other {{count, plural, one {# objet} other {# objets}}}}'
    gone: '{isListed, select, true {{list}} other {{count, plural, one {Un objet} other {# objets}}}} {count, plural, one {a} other {ont}} disparu'
    unmatched: ne correspond plus
    folded: … {count, number} de plus
    no-events: aucun événement
    silence: 'aucun événement après {isListed, select, true {« {first} »{count, plural, one {} other { ni « {last} »}}} other {{count, number} commandes}}'
    offline: hors ligne
    stopped: arrêté
    missed: '{count, plural, =0 {aucune connexion} one {manque la révision {list}} other {manque {isListed, select, true {les révisions {list}} other {{count, number} révisions}}}}'
    opened: ouvert
    resumed: reprend
    after: après la révision {revision}
    from: à partir de la révision {revision}
    too-old: la révision {revision} est trop ancienne
    restarted: le serveur d’API a redémarré, sans son historique
    canceled: annulé
    is-compacted: la révision {revision} est compactée
    compacted: compactée
    count-header: COMPTE
    counts: compte
    counted: '{count} pods'
    replicas: '{current} sur {desired}'
  etcdctl:
    key: clé
    prefix: préfixe
    same-key: la clé
    all-keys: toutes les clés
    watched: '{scope} {name}'
    sentences: '{first} {last}'
    put: La révision {revision} écrit {name}.
    put-leased: '{name} disparaîtra avec le bail {lease}.'
    del: '{count, plural, =0 {Aucune clé ne correspond : ni révision ni événement} one {La révision {revision} supprime {name}} other {Une seule révision supprime toute la plage}}.'
    get: '{at, plural, =0 {} other {etcd conserve encore la révision {at}. }}Une lecture ne crée ni révision ni événement.'
    txn: '{comparisons, plural, =0 {La} one {{comparison} est {succeeded, select, true {vrai} other {faux}} : la} other {{succeeded, select, true {Toutes les conditions sont vraies} other {Une condition est fausse}} : la}} {succeeded, select, true {transaction} other {branche d’échec}} {count, plural, =0 {ne change rien et ne crée pas de révision} one {s’applique} other {s’applique en une révision}}.'
    compact: etcd efface l’historique antérieur à la révision {revision}. Aucun watch ne peut plus y remonter.
    grant: Le bail dure {seconds, number} secondes. Aucune clé ne change, il n’y a donc pas de révision.
    keep-alive: Le bail {lease} repart pour {seconds, number} secondes. Aucune clé ne change, il n’y a donc pas d’événement.
    revoke: 'Le bail {lease} est révoqué{count, plural, =0 {. Faute de clé, il n’y a pas de révision} one { : etcd supprime sa clé} other { : etcd supprime ses clés en une révision}}.'
    expire: 'Le bail {lease} expire{count, plural, =0 {. Faute de clé, il n’y a pas de révision} one { : etcd supprime sa clé} other { : etcd supprime ses clés en une révision}}.'
    sleep: '{seconds, plural, one {# seconde s’écoule} other {# secondes s’écoulent}}. {lease, select, none {Sans bail, rien n’expire} other {Le bail {lease} court encore {left, number} s : rien n’expire}}.'
    failure: 'La requête échoue : « {message} ». Il n’y a pas de révision.'
    cards:
      deleted: supprimée
      leased: '{change} (bail)'
      found: trouvée
      lease-ended: bail {type, select, expire {expiré} other {révoqué}}
      keys: '{count, number} clés'
      del: rien à supprimer
      get: introuvable
      txn: '{succeeded, select, true {sans effet} other {condition fausse}}'
      history: historique
      compact: compacté à la rév. {revision}
      lease: bail {lease}
      grant: TTL de {seconds, number} s
      keep-alive: 'renouvelé : {seconds, number} s'
      revoke: révoqué
      expire: expiré
      later: '{seconds, number} s plus tard'
      sleep: '{lease, select, none {sans effet} other {encore {left, number} s}}'
    reasons:
      compacted: 'Impossible pour {subject} de partir de {from} : « {message} ».'
      resumed: '{subject} {count, plural, one {reprend} other {reprennent}} à la révision {from} : etcd rejoue les événements manqués.'
      replayed: '{subject} {count, plural, one {part} other {partent}} de la révision {from} : etcd rejoue l’historique.'
      caught-up: '{subject} {count, plural, one {part de la révision {from} et n’a} other {partent de la révision {from} et n’ont}} rien manqué.'
      future: '{subject} {count, plural, one {attend} other {attendent}} la révision {from}.'
      canceled: '{subject} {count, plural, one {a perdu son} other {ont perdu leur}} watch.'
      offline: '{subject} {count, plural, one {est} other {sont}} hors ligne.'
      notified: '{subject} {count, plural, one {est notifié : {scope, select, key {sa clé correspond} prefix {son préfixe correspond} other {il surveille toutes les clés}}} other {sont concernés, donc notifiés}}.'
      other-key: '{subject} {count, plural, one {surveille} other {surveillent}} une autre clé.'
      other-prefix: '{subject} {count, plural, one {surveille} other {surveillent}} un autre préfixe.'
    simplified: 'Simplifié : etcd n’a qu’un membre, et seul sleep fait avancer le temps.'
  verb:
    more: +1 pod
    less: −1 pod
    ready: '{name} prêt'
    gone: '{name} parti'
    deletes: supprime
    creates: crée
    updates: met à jour
    binds: affecte
    reports: signale
    delivers: transmet
    asks: demande
    answers: répond
    visits: visite
    wakes: notifie
    watch-event: watch
    writes: écrit
  card:
    deleted: supprimé
    not-ready: pas prêt
    wants: 'replicas: {count, number}'
    no-node: Pending
    no-external-ip: sans IP externe
    no-image: pas d’image
    no-taint: sans taint
    class: PriorityClass {name}
    nominated: 'prévu : {node}'
    addresses: '{count, plural, =0 {aucun endpoint} one {# endpoint} other {# endpoints}}'
    addresses-of: '{count, plural, one {# prêt} other {# prêts}} sur {all, number}'
    ready: '{count, plural, one {# prêt} other {# prêts}}'
    ready-of: '{ready, number} sur {wanted, number} {wanted, plural, one {prêt} other {prêts}}'

# More captions are in talk/locales/.
  terms:
    percent: '{percent, number} %'
    pods: '{count, number} pods'
    nodes: '{count, number} nœuds'
    seconds: '{count, number} s'
    minutes: '{count, number} min'
    label: >-
      {id, select, deploymentcontroller {contrôleur de Deployment} replicasetcontroller {contrôleur de ReplicaSet}
      statefulsetcontroller {contrôleur de StatefulSet} daemonsetcontroller {contrôleur de DaemonSet} jobcontroller {contrôleur de Job}
      cronjobcontroller {contrôleur de CronJob} endpointslicecontroller {contrôleur d’EndpointSlice} nodecontroller {contrôleur de nœuds}
      taintevictioncontroller {contrôleur d’éviction} namespacecontroller {contrôleur de namespace}
      garbagecollector {garbage collector} podgarbagecollector {garbage collector de pods} ttlafterfinishedcontroller {contrôleur de TTL}
      horizontalpodautoscaler {contrôleur de HPA} kubescheduler {scheduler} other {{name}}}
    subject: le {name}
  say:
    cluster: 'Le cluster a {nodes, plural, one {# nœud} other {# nœuds}} et {total, plural, =0 {aucun pod} one {# pod} other {# pods}}.'
    tally: 'Le {kind} {name} {desired, plural, =0 {n’a aucun réplica} other {a {ready, plural, one {# pod} other {# pods}} Ready sur {desired, number}}}.'
    stale-status: 'Le controller manager est arrêté : le {kind} {name} indique encore {reported, plural, one {# pod} other {# pods}} Ready au lieu de {ready, number}.'
    dots: Chaque point est un visiteur.
    exec: kubectl exécute {program} dans {pod}.
    fails: La commande échoue.
    then-fails: Puis la commande échoue.
    create-object: '{actor} crée l’objet {kind} {name}.'
    update-object: '{actor} modifie l’objet {kind} {name}.'
    delete-object: '{actor} supprime l’objet {kind} {name}.'
    label-object: '{actor} modifie les labels {kind, select, Node {de} Pod {du pod} other {de l’objet {kind}}} {name}.'
    selector-object: '{actor} modifie le sélecteur du {kind} {name}.'
    undo: '{actor} ramène le {kind} {name} à un modèle antérieur, avec {image}.'
    refused: 'Le serveur d’API refuse de créer un pod de plus : {message}.'
    exit-again-code: '{count, plural, one {Il s’arrête} other {Ils s’arrêtent}} de nouveau avec le code {code}.'
    exit-again-reason: '{count, plural, one {Il s’arrête} other {Ils s’arrêtent}} de nouveau : {reason}.'
    create-workload: '{actor} crée le {kind} {name}, qui demande {desired, plural, one {# pod} other {# pods}}.'
    create-cronjob: '{actor} crée le CronJob {name}, planifié par {schedule}.'
    create-job: '{actor} crée un {kind}.'
    scale: '{actor} fait passer le {kind} {name} de {from, number} à {desired, plural, one {# réplica} other {# réplicas}}.'
    template: '{actor} modifie le modèle de pod du {kind} {name}.'
    image: '{actor} fait passer le modèle de pod du {kind} {name} à {image}.'
    pause: '{actor} met en pause le {kind} {name} : changer son modèle ne déploie plus rien.'
    resume: '{actor} relance le {kind} {name}.'
    create-replicaset: Le contrôleur de Deployment crée un ReplicaSet.
    scale-replicaset: Le contrôleur de Deployment règle le ReplicaSet à {desired, number}.
    delete-replicaset: '{actor} supprime un ReplicaSet.'
    rollout-both: 'Le contrôleur de Deployment porte le {target, select, new {nouveau ReplicaSet} other {ReplicaSet restauré}} à {up, number} et réduit {target, select, new {{sets, plural, one {l’ancien} other {les anciens}}} other {{sets, plural, one {l’autre} other {les autres}}}} à {down, number}.'
    rollout-up: 'Le contrôleur de Deployment porte le {target, select, new {nouveau ReplicaSet} other {ReplicaSet restauré}} à {up, number}.'
    rollout-down: 'Le contrôleur de Deployment réduit {target, select, new {{sets, plural, one {l’ancien} other {les anciens}}} other {{sets, plural, one {l’autre} other {les autres}}}} ReplicaSet à {down, number}.'
    rollout-share: 'Le contrôleur de Deployment répartit les réplicas : {up, number} pour le modèle actuel, {down, number} pour les anciens.'
    rollout-repeats: Et ainsi de suite.
    rollout-limits: 'Limites : au moins {minAvailable, plural, one {# disponible} other {# disponibles}}, au plus {maxTotal, number}.'
    rollout-complete: 'La mise à jour est terminée : {desired, plural, one {# pod exécute} other {# pods exécutent}} {image}.'
    rollout-unfinished: 'La mise à jour est inachevée : {ready, plural, one {# ancien pod reste} other {# anciens pods restent}} Ready.'
    rollout-paused: 'Le Deployment est en pause : rien n’est déployé.'
    rollback: L’ancien ReplicaSet reste, vide, pour un retour arrière.
    job-complete: Le Job {name} est terminé.
    job-backoff: 'Le Job a dépassé son backoffLimit de {backoffLimit, number} : il est marqué Failed.'
    result: 'Le {kind} {name} signale {reason}.'
    create-pod: '{actor} crée {count, plural, one {le pod } other {}}{pods}.'
    create: '{actor} crée {pods}.'
    created: '{pods} {count, plural, one {est créé} other {sont créés}}.'
    replace: '{actor} crée {pods} {count, plural, one {pour remplacer un pod} other {pour remplacer des pods}}.'
    recreate: 'Une fois {count, plural, one {l’ancien pod disparu} other {les anciens pods disparus}}, {actor} recrée {pods}, sous le même nom.'
    in-order: '{actor} {actions}.'
    creates: crée {pods}
    deletes: supprime {pods}
    in-turns: '{actor} supprime et crée des pods tour à tour.'
    unschedulable-short: '{pods} {count, plural, one {reste} other {restent}} Pending.'
    refused-short: Le serveur d’API refuse de créer un pod de plus.
    warning-short: '{object} signale {reason}.'
    create-next: Alors seulement, {actor} crée {pods}.
    retry: Après un délai de {delay}, {actor} crée {pods}.
    no-node: '{count, plural, one {Il n’a} other {Ils n’ont}} pas encore de nœud.'
    bind: Le scheduler affecte {bindings}.
    binding: '{pods} à {node}'
    bind-many: Le scheduler affecte {pods} à des nœuds.
    unschedulable: '{pods} {count, plural, one {reste} other {restent}} Pending. {message}.'
    ready: '{pods} {count, plural, one {est} other {sont}} Ready.'
    more-ready: '{count, number} pods de plus sont Ready.'
    unready: '{pods} {count, plural, one {tourne} other {tournent}} sans être Ready.'
    probe-unready: '{pods} {count, plural, one {échoue à sa sonde readiness : il tourne} other {échouent à leur sonde readiness : ils tournent}} sans être Ready.'
    initializing: '{pods} {count, plural, one {attend la fin de son conteneur} other {attendent la fin de leurs conteneurs}} d’init.'
    cannot-start: 'Impossible de démarrer {pods} : {reason}.'
    exit-code: '{count, plural, one {Le conteneur du pod {pods} s’arrête} other {Dans {pods}, les conteneurs s’arrêtent}} avec le code {code}.'
    exit-reason: '{count, plural, one {Le conteneur du pod {pods} s’arrête} other {Dans {pods}, les conteneurs s’arrêtent}} : {reason}.'
    restart: 'Le kubelet relance {count, plural, one {le conteneur} other {les conteneurs}} dans {pods} (redémarrage {restarts, number}).'
    probe-restart: 'La sonde {probe} échoue dans {pods} : le kubelet relance le conteneur (redémarrage {restarts, number}).'
    fail-code: '{pods} {count, plural, one {échoue} other {échouent}} avec le code de sortie {code}.'
    fail-reason: '{pods} {count, plural, one {échoue} other {échouent}} : {reason}.'
    complete: '{pods} {count, plural, one {se termine} other {se terminent}} avec succès.'
    object-gone: 'L’objet {kind} {name} a disparu.'
    orphan: '{actor} laisse {total, plural, one {son {kind}} other {ses # {kind}s}} en place, sans propriétaire.'
    released: '{pods} {count, plural, one {n’a} other {n’ont}} plus de propriétaire.'
    delete: '{actor} supprime {pods}.'
    deleted: '{pods} {count, plural, one {est supprimé} other {sont supprimés}}.'
    delete-cascade: '{actor} supprime le ReplicaSet, puis {pods}.'
    delete-highest: '{actor} supprime {pods}, le pod au numéro le plus élevé.'
    evict: '{actor} évince {pods}.'
    not-replaced: '{pods} {count, plural, one {n’a pas de propriétaire, donc rien ne le remplace} other {n’ont pas de propriétaire, donc rien ne les remplace}}.'
    stays: '{pods} {count, plural, one {reste, car il appartient} other {restent, car ils appartiennent}} à un DaemonSet.'
    budget: Un budget de perturbation bloque l’éviction pour {pods}.
    budget-needs: 'Un budget retient {pods} : il exige {needed, plural, one {# pod prêt} other {# pods prêts}} et en a {healthy, number}.'
    tolerates: '{pods} {count, plural, one {tolère le taint et reste} other {tolèrent le taint et restent}}.'
    taint-effect: '{effect, select, PreferNoSchedule {Les nouveaux pods l’évitent si possible, sauf s’ils le tolèrent} NoSchedule {Les nouveaux pods doivent le tolérer, mais ceux qui tournent restent} other {Seuls les pods qui le tolèrent peuvent y tourner}}.'
    running-stay: Les pods qui tournent restent où ils sont.
    gated: '{pods} {count, plural, one {est SchedulingGated : le scheduler l’ignore jusqu’au retrait de ses} other {sont SchedulingGated : le scheduler les ignore jusqu’au retrait de leurs}} gates.'
    ungated: '{pods} {count, plural, one {perd sa} other {perdent leur}} dernière scheduling gate.'
    other-scheduler: '{pods} {count, plural, one {reste} other {restent}} Pending : schedulerName désigne un scheduler absent.'
    node-name: '{pods} {count, plural, one {fixe nodeName, et contourne} other {fixent nodeName, et contournent}} donc le scheduler.'
    still-waits: '{pods} {count, plural, one {attend} other {attendent}} toujours.'
    node-labelled: '{actor} pose le label {labels} sur {node}.'
    node-unlabelled: '{actor} retire le label {labels} de {node}.'
    preempt: Le scheduler préempte {pods} pour faire place à un pod plus prioritaire.
    toleration: '{delay} plus tard, la tolérance expire et {pods} {count, plural, one {est évincé} other {sont évincés}}.'
    taint-evict: '{pods} {count, plural, one {est évincé} other {sont évincés}} à cause d’un taint NoExecute.'
    gone: '{pods} {count, plural, one {a} other {ont}} disparu.'
    warning: '{object} signale {reason} : {message}'
    switch-component: 'Le {component, select, controllers {controller manager} scheduler {scheduler} other {serveur d’API}} {state, select, on {redémarre} other {s’arrête}}.'
    node-off: '{node} s’éteint.'
    node-on: '{node} redémarre.'
    node-cut: '{node} est coupé du serveur d’API.'
    node-healed: '{node} joint de nouveau le serveur d’API.'
    still-ready: Le serveur d’API l’indique toujours Ready.
    node-lost: '{delay} plus tard, le contrôleur de nœuds marque {node} NotReady : il ne donne plus signe de vie.'
    node-not-ready: '{node} est NotReady.'
    node-ready: '{node} est Ready.'
    node-cordoned: '{actor} marque {node} comme non {total, plural, one {planifiable} other {planifiables}} (cordon){except, select, daemonsets {, sauf pour les pods de DaemonSet} other {}}.'
    node-uncordoned: '{actor} lève le cordon de {node}. {total, plural, one {Il redevient planifiable} other {Ils redeviennent planifiables}}, mais les pods existants n’y migrent pas.'
    node-tainted: '{actor} pose le taint {taints} sur {node}.'
    node-untainted: '{actor} retire {taints} de {node}.'
    node-deleted: '{actor} supprime {node}.'
    endpoints-added: Le Service {service} ajoute {pods} à ses endpoints.
    endpoints-removed: Le Service {service} n’envoie plus de visiteurs vers {pods}.
    no-endpoints: 'Le Service {service} n’a aucun endpoint : tous les visiteurs reçoivent une erreur.'
    errors: '{percent, number} % des visiteurs reçoivent une erreur.'
    shares: 'Visiteurs : {shares}.'
    share: '{percent, number} % vers {name}'
    load: 'Les pods du Deployment {name} se partagent une charge de {cpus, number} CPU.'
    load-ends: La charge du Deployment {name} cesse.
    create-autoscaler: '{actor} crée un HPA pour le {kind} {name} : de {minReplicas, number} à {maxReplicas, plural, one {# pod} other {# pods}}{goal, select, none {} other {, avec une cible CPU de {goal}}}.'
    autoscale: 'CPU à {usage}, cible à {goal} : {actor} passe {name} de {from, number} à {desired, number}.'
    autoscale-late: '{delay} plus tard, CPU à {usage} : {actor} passe {name} de {from, number} à {desired, number}.'
    autoscale-steps: 'En {steps, number} étapes, {actor} passe {name} de {from, number} à {desired, number}.'
    autoscale-last: '{actor} passe {name} à {desired, number}.'
    autoscale-max: C’est son maximum.
    autoscale-limit: Une étape ne permet pas plus.
    autoscaler-waits: 'CPU à {usage}, cible à {goal}, mais {actor} attend jusqu’à {delay} avant de réduire.'
    usage: 'Les pods de {name} sont à {usage} de CPU, pour une cible de {goal}.'
    usage-at-max: 'Les pods de {name} restent à {usage} de CPU, pour une cible de {goal} : le HPA est à son maximum.'
    starting: '{pods} {count, plural, one {démarre} other {démarrent}}.'
    placed: '{placements}.'
    placement: '{pods} {count, plural, one {tourne} other {tournent}} sur {node}'
    placed-many: '{pods} tournent sur {nodes, plural, one {# nœud} other {# nœuds}}.'
    rollout-complete-short: La mise à jour est terminée.
    undo-short: '{actor} ramène le {kind} {name} à un modèle antérieur.'
    node-joined: '{node} rejoint le cluster.'
scenes:
  scheduler-decision:
    captions:
      only-preferred: '{outcome, select, equal {Après une égalité, } other {}}{pod} va sur {node}, qui a déjà {pods} : la règle n’est qu’une préférence.'
      node-name: 'Le pod {pod} fixe nodeName à {node} : il ne passe pas par le scheduler.'
      no-such-node: 'Le pod {pod} contourne le scheduler, mais le nœud {node} n’existe pas. Il ne démarrera jamais.'
      admission: 'Le kubelet du nœud {node} vérifie quand même qu’il peut accueillir {pod}.{effect, select, none {} other { Un taint {effect} ne concerne que le scheduler.}}'
      admitted: 'Le kubelet admet {pod} et le lance sur {node}, sans le scheduler.'
      not-admitted: 'Le kubelet du nœud {node} refuse {pod} ({reason}). Le pod échoue, sans essai sur un autre nœud.'
      needs-eviction: '{pod} est critique : pour l’admettre, le kubelet du nœud {node} évincerait d’autres pods. Ce n’est pas modélisé.'
      daemon: 'Le DaemonSet crée un pod par nœud éligible. Une affinité de nœud lie {pod} à {node}.'
      daemon-filter: 'Le scheduler n’examine que {node}{outcome, select, explained { : {reasons}} other {, qui passe les filtres}}.'
      next-daemon: 'Ensuite, {pod} va sur {node} : le DaemonSet l’a lié à ce nœud.'
      next-only: 'Le réplica {pod} va sur {node} : {outcome, select, explained {{reasons}} other {aucun autre nœud ne passe les filtres}}.'
      next-preempt: 'Faute de place, le réplica {pod} préempte {victims} sur {node}.'
      next-pending: 'Le réplica {pod} reste Pending{others, plural, =0 {} one {, comme un autre} other {, comme # autres}}{outcome, select, explained { : {reasons}} other {}}.'
      preempt: 'Préemption : {pod} est plus prioritaire ({priority, number}) et évince {victims} de {node}.{outcome, select, lowest { Ailleurs, des pods plus importants partiraient.} other {}}'
  scheduler-lab:
    simplified: 'Non montrés : les scores sans effet sur le choix, et les nouveaux essais au même résultat.'
    captions:
      change: '{text}'
      decision: '{text}'
    replacement: '{pod}, qui remplace {replaced},'
    recreated: Le nouveau {pod}
    ungated: '{pod}, libéré de ses gates,'
    version: v{version}
    field: '{count, plural, one {{pods}} other {Chaque pod}} {field, select, labels {exige un nœud avec {value}} tolerations {tolère {value}} priority {a la priorité {value, number}} other {demande {value}}}.'
    decision:
      pending: '{count, plural, one {{subject} reste} other {{pods} restent}} Pending : {reasons}{policy, select, Never {, et la preemptionPolicy (Never) exclut la préemption} other {}}.'
      still-pending: 'Le scheduler réessaie {pods}, en vain : {reasons}.'
      preempts: '{pod} ne tient nulle part et préempte {pods} sur {node} : la priorité {priority, number} l’emporte sur {lower, number}.'
      preempted: '{pod} (priorité {priority, number}) a préempté {pods} : il tient maintenant sur {node}, et le scheduler l’y place.'
      retried: '{cause} : le scheduler réessaie {pod} et {outcome, select, only {l’y place} equal {le place sur {node}, après une égalité} other {le place sur {node}, car {reason}}}.'
      daemon: '{subject} va sur {node} : son DaemonSet l’y a épinglé.'
      tolerated: '{subject} tolère le taint de {node} : il y est donc placé.'
      matched: '{subject} va sur {node}, le seul nœud avec {rule}.'
      only: '{subject} va sur {node}{outcome, select, explained {. Ailleurs : {reasons}} other {, le seul nœud}}.'
      scored: '{subject} va sur {node} : {reason}.{filtered, select, yes { Ailleurs : {reasons}.} other {}}'
      tied: '{subject} va sur {node} : tirage au sort parmi {count, number} nœuds à égalité.{filtered, select, yes { Ailleurs : {reasons}.} other {}}'
    earlier:
      preempted: '{pod} (priorité {priority, number}) a préempté {pods}.'
      retried: '{cause} : {pod} est sur {node}.'
    retry:
      joined: '{node} a rejoint le cluster'
      uncordoned: '{node} est rouvert'
      untainted: '{node} a perdu son taint'
      labelled: '{node} porte maintenant {text}'
      unlabelled: '{node} a perdu le label {text}'
      near: '{node} est maintenant près d’un pod {selector}'
      left: '{pods} {count, plural, one {a} other {ont}} quitté {node}'
    outcome:
      running: '{pods} {count, plural, one {tourne} other {tournent}} toujours{cause, select, budget { : le drain a été bloqué} other {}}.'
      placed: '{pods} va sur {node}.'
      no-label: aucun nœud n’a {label}
    note:
      preempted: a préempté {pods} | après préemption
      daemon: épinglé par son DaemonSet | pod de DaemonSet
      gated: 'SchedulingGated : attend le retrait de ses gates | SchedulingGated'
      other-scheduler: attend un autre scheduler | schedulerName
      preempts: priorité {priority, number} > {lower, number} | priorité {priority, number} | prioritaire
    node:
      budget: '{up, plural, one {# prêt} other {# prêts}} sur {total, number} : le budget retient {pods} | {up, plural, one {# prêt} other {# prêts}} sur {total, number} : budget | {up, plural, one {# prêt} other {# prêts}} sur {total, number}'
      stuck: '{pods} : {reason} | {reason}'
      joined: nouveau nœud
      uncordoned: rouvert
      untainted: taint retiré
      left: '{pods} {count, plural, one {est parti} other {sont partis}} | possible'
    chart:
      pending: Pending
      none: aucun
      more-pods: '+{count, plural, one {# autre} other {# autres}}'
      taint: 'taint : {taint}'
      final-minus: le tiret final le retire
      intolerant: '{pod} ne le tolère pas | non toléré'
      closed: refuse les nouveaux pods | refusé
      removed: '{name} retiré'
      outage: '{outage, select, off {éteint} cut {isolé} notready {NotReady} other {supprimé}}'
      alt:
        item: '{name} : {facts}.'
        cordoned: fermé (cordon)
        pods: '{count, plural, =0 {aucun pod} other {héberge {pods}}}'
        left: '{pods} {count, plural, one {est parti} other {sont partis}}'
scene-controls:
  title: Modifier la scène
  open: Modifier
  close: Fermer
  reset: Réinitialiser
  terminal: Terminal
  previous: Étape précédente
  next: Étape suivante
  loading: Chargement du simulateur…
  failed: Le simulateur n’a pas démarré. Vérifiez votre connexion et rechargez la page.
  cpu: CPU demandé
  less-cpu: Demander moins de CPU
  more-cpu: Demander plus de CPU
  memory: Mémoire demandée
  less-memory: Demander moins de mémoire
  more-memory: Demander plus de mémoire
  cordon: Fermer un nœud aux nouveaux pods (cordon)
  tolerate: Tolérer le taint {taint}
  add-replica: Ajouter un réplica
  points: Tous les scores
  label: Étiqueter B
  create: Créer un pod
  delete: Supprimer B
  command: Écriture kubectl (B désigne le pod)
  run: Lancer
  refused: Ce champ exécute une écriture kubectl. Pour les autres commandes, ouvrez le Terminal.
scene-block:
  text: '{text}'
  elapsed: après {duration}
  pending: sans nœud
  endpoints: '{count, plural, =0 {aucun endpoint} one {# endpoint} other {# endpoints}}'
  named: '{name} : {details}'
  exit-code: code de sortie {code}
  node: '{node} : {state, select, notready {NotReady} off {éteint} cut {isolé} cordoned {cordon} tainted {taint} other {supprimé}}'
  simplified: 'Simplifié : les visiteurs suivent aussitôt les endpoints du Service. kube-proxy met jusqu’à une seconde : sans hook preStop, des requêtes échouent à l’arrêt d’un pod.'
  card:
    autoscaler: 'CPU {usage}, cible {goal}'
    bounds: '{minReplicas, number} à {maxReplicas, number} pods'
    ready: '{ready, number}/{desired, number} Ready'
    template: 'modèle : {image}'
    restarts: '{status}, {count, plural, one {# redémarrage} other {# redémarrages}}'
    job: '{state, select, failed {Failed, } other {}}{succeeded, number}/{desired, number} réussis'
  figure:
    served: des visiteurs servis
    version: vont vers {tag}
    workload: vont vers {name}
    new: vont aux nouveaux
  strip:
    time: temps
    errors: '{duration} d’erreurs'
  legend:
    pending: Pending
    unschedulable: Pending, non planifiable
    ready: Ready
    starting: démarre
    initializing: conteneur d’init en cours
    unready: lancé, pas Ready
    error: 'bloqué : {reason}'
    crashed: 'arrêté : {reason}'
    failed: 'échec : {reason}'
    completed: terminé
    restarts: '{pod} : {count, plural, one {# redémarrage} other {# redémarrages}}'
    terminating: en cours d’arrêt
    down: éteint avec son nœud
    stopped: '{component, select, controllers {controller manager} scheduler {scheduler} other {serveur d’API}} : arrêté'
    load: 'charge de {name} : {cpus, number} CPU'
reading:
  title: '{title} : l’article'
  contents: Sommaire
  close: Fermer
  skip: Aller au texte
  minutes: '{count, plural, one {# minute} other {# minutes}} de lecture'
  extra-minutes: ', et {count, number} pour aller plus loin'
  slide: Diapositive
  paper: Polycopié
  print-handout: 'Le polycopié est conçu pour le papier, avec de la place pour vos notes :'
  notes: Diapositives avec notes
  question: Question
  answer: Réponse
  check: Vérifier
  right: C’est juste.
  wrong: Ce n’est pas la bonne réponse.
  right-choice: Bonne réponse
  run: Exécuter
  tap: Touchez la ligne qui contient la réponse.
  choose: Choisissez un nœud dans l’image.
  restart: Reprendre du début
  try: Essayer
  task: 'Exercice : {title}'
  begin: Commencer
  copy: Copier le code
  copied: Copié
  continue: Continuer
  reopen: Rouvrir
  solved: Résolu
  lessons: Leçons
  prev: Leçon précédente
  next: Leçon suivante
  steps: '{count, plural, one {# étape} other {# étapes}}'
  position: '{step, number} sur {count, number}'
  large: Touchez pour agrandir
  answers: Réponses
  words: Vocabulaire
  cover: 'Le chemin d’un fichier à travers un cluster : kubectl l’écrit sur le tableau du serveur d’API, les contrôleurs et le scheduler écrivent la suite, un kubelet démarre le pod, et un visiteur y arrive.'
  answer-at: 'Réponse {number, number}, page '

# Link previews.
start:
  read-what: "L’article complet illustré, {minutes, number}\u00A0minutes"
  cluster-what: Lancez des commandes, arrêtez un nœud et observez le cluster
  cluster-title: Un cluster Kubernetes dans cette page
node-choice:
  highest: 'C’est juste : {node} passe les filtres et a le meilleur score, {total}.'
  only: 'C’est juste : seul {node} passe les filtres.'
  lower: 'Il tient, mais {winner} gagne {best} à {total} : {reason}.'
  filtered: '{node} est écarté : {reasons}.'
  infeasible: 'C’est juste : {node} est écarté ({reasons}).'
  feasible: '{node} passe les filtres : il reste en lice.'
reader:
  article:
    label: Texte de l’article
    show: Texte
    hide: Diapositive seule
    read-from-here: Lire l’article à partir d’ici
    deferred: Le texte apparaît après la dernière étape de cette diapositive.
    reveal: L’afficher maintenant
  toolbar:
    label: Lecture
    previous: Précédent
    next: Suivant
    slide: Diapositive
    play: Lecture
    pause: Pause
    speed: Vitesse
    interactive: En direct
    color-scheme: Changer de thème
    rotate-phone: Tournez le téléphone pour agrandir.
  navigation:
    label: Diapositives
    previous: Retour
    next: Suite
  answer:
    your-answer: Vous avez répondu
    correct: Bonne réponse.
    correct-answer: La réponse est
    choice: '{letter} : {text}'
slide:
  actor-map:
    label: Emplacement dans le cluster
    every-node: Chaque nœud
  footer:
    step: étape {step} sur {count}
    time: '{hours} h{minutes, select, 00 {} other { {minutes}}}'
  controls:
    read-article: Lire l’article
  cover:
    updated: mis à jour le {date}
status:
  connection-lost: 'Le serveur de présentation ne répond plus : l’écran du public n’est plus mis à jour. Relancez-le pour reprendre ici.'
  unknown-slide: Diapositive « {name} » introuvable. Voici la première.
  black-screen: L’écran du public est noir. Appuyez sur b ou sur une flèche pour afficher la diapositive
  loading: Chargement de la diapositive…
  starting: Chargement des diapositives…
  slide-failed: Cette diapositive ne peut pas s’afficher. Vérifiez votre connexion, ou le terminal si vous présentez.
  stalled: Les diapositives ne sont pas encore chargées. Si cela persiste, cherchez une erreur dans le terminal.
remote:
  on-time: Dans les temps
  late: '{time} de retard'
  slide-ends: Fin prévue à {time}
  full-view: Vue complète
  disconnected: Connexion perdue. Nouvel essai…
  next-click: Prochain clic
  next-slide: Diapo suivante
  next: Suivant
  back: Retour
site:
  home: Accueil
  home-of: "Accueil\u202F: {title}"
  views: Vues
  read: Lire
  slides: Diapositives
  slides-short: Diapos
  exercises: Exercices
  pdf: PDF
  dark-mode: Mode sombre
  percent: "{percent}\u00A0%"
  unsaved: Votre progression n’est pas enregistrée ici
  search: Rechercher
  no-results: Aucun résultat
  search-stop-words: à au aux avec c ça ce ces cet cette combien comment d dans de des différence dire doit du elle en entre est et faire fait faut fonctionne il ils j je l la le les lorsque m ma marche mes mon n ne on ou par pas passe peut peuvent pour pourquoi qu quand que quel quelle quelles quels qui quoi s sa se sert ses si signifie son sont sur t un une veut vos votre vous y
  search-suffixes: ation ations e ée ées ent er es ez ion ions s x
  search-synonyms: panne tomber planter casser meurt mort échouer échec, supprimer effacer retirer, stocker enregistrer, nœud machine, 2 deux, 3 trois, 4 quatre, 5 cinq, 6 six, 7 sept, 8 huit, 9 neuf, 10 dix
  slide: Diapositive
  search-failed: La recherche est indisponible. Vérifiez votre connexion.
  result-count: '{count, plural, one {# résultat} other {# résultats}}'
  chapters: Chapitres
  lessons: Leçons
  further-study: Pour aller plus loin
  minutes: "{count, number}\u00A0min"
  start: Commencer
  chapter-count: '{count, plural, one {# chapitre} other {# chapitres}}'
  lesson-count: '{count, plural, one {# leçon} other {# leçons}}'
  minute-count: '{count, plural, one {# minute} other {# minutes}}'
  exercise-count: '{count, plural, one {# exercice} other {# exercices}}'
  continue: Reprendre
  continue-chapter: Reprendre au chapitre {number}
  continue-lesson: Reprendre à la leçon {number}
  done: Terminé
  percent-done: "Terminé à {percent}\u00A0%"
  solved: Résolu
  solved-count: '{solved, plural, one {# exercice résolu} other {# exercices résolus}} sur {count}'
  playground: Bac à sable
  glossary: Glossaire
  handout: Polycopié
  worksheet: Fiche d’exercices
  editor: Transformer votre cours en diapositives
  offline:
    title: Cette page n’est pas disponible hors ligne
    text: Le site est injoignable. Les leçons sont enregistrées quand vous les ouvrez en ligne, mais pas leurs PDF.
    retry: Réessayer
    saved: Disponible hors ligne, sauf les PDF et les vidéos
    saved-lessons: "Leçons disponibles hors ligne\u202F: {saved} sur {count}"
  not-found:
    title: Page introuvable
    text: Cette page a peut-être été renommée ou retirée, ou le lien est incomplet.
    home: Aller à la page d’accueil
  results:
    title: Mes résultats
    name: Nom
    text: Résultats
    note: Enregistrés dans ce navigateur seulement. Collez-les dans un message à votre enseignant.
    unsaved-note: Copiez vos résultats avant de quitter cette page.
    reset: Effacer ma progression
    confirm-reset: "Effacer votre progression et vos exercices en cours sur ce site\u202F?"
    close: Fermer
    copy: Copier mes résultats
    copied: Copié
    copy-manually: Le texte est sélectionné. Copiez-le au clavier ou avec le menu.
    solved: "Exercices résolus\u202F: {solved} sur {count}"
    started: commencé
    commands: '{count, plural, one {# commande} other {# commandes}}'
    hints: '{count, plural, one {# indice} other {# indices}}'
    not-started: "Non commencés\u202F: {count}"
    chapters-finished: "Chapitres terminés\u202F: {list} (sur {count})"
    lessons-finished: "Leçons terminées\u202F: {list} (sur {count})"
    none: —
no-playground:
  title: Ce site n’a pas de cluster simulé
  rebuild: "Ses diapositives ne l’utilisent pas, il n’a donc pas été inclus. L’auteur du site peut l’ajouter avec\u202F:"
  keep-link: Conservez votre lien. Il fonctionnera tel quel une fois le cluster ajouté.
  home: Aller à la page d’accueil
first-page:
  no-scripts: Activez JavaScript pour voir les autres diapositives.
  from-disk: Ces diapositives nécessitent un serveur web. Déposez-y leur dossier.
  print-pdf: "Pour imprimer toutes les diapositives, ouvrez le PDF\u202F:"
  read-pdf: Ouvrir les diapositives en PDF
slidev:
  exit-fullscreen: Quitter le plein écran
  enter-fullscreen: Plein écran
  previous: Diapositive précédente
  next: Diapositive suivante
  overview: Toutes les diapositives
  light-mode: Passer au clair
  dark-mode: Passer au sombre
  hide-drawing: Masquer les outils de dessin
  show-drawing: Montrer les outils de dessin
  presenter-mode: Vue du présentateur
  play-mode: Vue des diapositives
  download-pdf: Télécharger le PDF
  info: À propos
  more-options: Autres options
  go-to: Aller à…
  copy: Copier le code
  copied: Code copié
loading:
  cluster: Le cluster démarre…
interactive:
  starting: Le cluster démarre…
  take: Piloter le cluster en mode interactif (t)
  back: Retour à la scène (Échap)
  to-slide: Retour à la diapositive (Échap)
  live: En direct, depuis l’étape {step} de la scène
  cluster-view: Vue du cluster
  yours: Le cluster est à vous
  rest: Cette diapositive n’a pas de cluster. Voici celui par défaut.
  paused: En pause. Appuyez sur ▶ pour continuer.
  load-failed: Impossible de charger le cluster. Vérifiez votre connexion et rechargez la page.
  reload: Recharger
  silent: '{name} muet depuis'
  was-silent: '{name} est resté muet'
  command-line: Ligne de commande
  placeholder: kubectl get po, curl web, stop node-2
  help: |-
    kubectl get pods   lister les pods ; kubectl seul affiche l’aide
    stop node-2        éteindre un nœud ; start node-2 le rallume
    cut node-2         débrancher du serveur d’API ; heal node-2
    curl web           appeler un Service : quel pod répond ?
    load web 3         imposer 3 CPU de charge à un Deployment
    vi web.yaml        modifier un fichier ; clear, |, >, && et $NOM aussi
    Collez un manifeste ici pour l’appliquer. Cliquez sur un objet pour le modifier.
  docker-unavailable: '{word} n’est pas disponible : les nœuds s’en chargent. Essayez : {line}'
  scrollback: Afficher les réponses précédentes
  editor-discard: Annuler
  editor-command: Commande de l’éditeur
  editor-keys: 'Enregistrer : Ctrl+S ou Échap :wq'
  editor-failed: Impossible de charger l’éditeur. Vérifiez votre connexion et rechargez la page.
  command-not-found: '{word} : commande introuvable. Tapez help pour voir la liste.'
  missing-target: '{verb} attend l’un de ces noms : {names}'
  no-change: 'Rien à changer : {name}'
  did-stop-node: 'Arrêté : {name} est hors tension. « start {name} » le redémarre.'
  did-stop: 'Arrêté : {name}. « start {name} » le relance.'
  did-start: 'Démarré : {name}'
  did-cut: 'Déconnecté : {name}. Ses pods continuent. « heal {name} » le reconnecte.'
  did-heal: 'Reconnecté : {name}'
  terminal: Terminal
  output: Sortie
  cluster: Cluster
  objects: Objets
  hints: Indices
  panes: Volets
  playground-intro: Lancez des commandes kubectl, cliquez sur un objet pour le modifier ou arrêtez un composant. Vous pouvez revenir sur toute erreur.
  to-exercises: Tous les exercices
  inspect: Inspecter {name}
  state-on: '{name} : en marche'
  state-off: '{name} : à l’arrêt'
  state-cut: '{name} : déconnecté du serveur d’API'
  enter: Entrée
  manifest: Collez le manifeste ici, puis Entrée
  collapse: Replier la sortie
  expand: Déplier la sortie
  save: Enregistrer
  interrupt: Arrêter la commande (Ctrl+C)
  stop: Arrêter {name}
  start: Redémarrer {name}
  cut: Déconnecter {name} du serveur d’API
  heal: Reconnecter {name}
  controllers: contrôleurs
  scheduler: scheduler
  api-server: serveur d’API
  components: Composants
  timeline: Historique
  scene-start: scène
  exercise-start: début
  opened: ouvert
  client: client
  your-cluster: Votre cluster
  read-only: Vue en lecture seule. Lancez vos commandes dans votre terminal et observez-les ici.
  unheard: '{name} ne répond pas ({why}). Vérifiez qu’il est démarré. Nouvel essai…'
  unreadable: '{name} ne peut pas être lu ({why}). Nouvel essai…'
  forbidden: 'Vous n’avez pas le droit de lister et suivre {names} : la vue les ignore. Vérifiez vos droits avec « kubectl auth can-i --list ».'
  ended: Podium est arrêté. Relancez-le et cette page se reconnectera.
  now: maintenant
  lagging: '{seconds} s de retard, encore {steps} étapes · Fin : rattraper'
  resume: Reprendre la simulation
  pause: Suspendre la simulation
  fast: Dix fois plus vite
  skip: Passer à l’événement suivant
  discards-history: Agir ici efface les étapes suivantes
  share: Copier un lien vers ce cluster
  link: Lien
  link-copied: Copié. Le lien ouvre ce cluster à l’identique.
  link-ready: Le lien ouvre ce cluster à l’identique.
  link-too-large: 'Ce cluster est trop grand pour un lien : supprimez l’inutile, ou partagez les commandes.'
  broken: Ce lien est incomplet. Voici le cluster par défaut.
  later: Ce lien nécessite une version plus récente de Podium. Voici le cluster par défaut.
  away: Impossible de charger le cluster de ce lien. Voici celui par défaut.
  close: Fermer
  edit: Modifier {name}
  replicas: replicas
  image: image
  cpu: CPU demandé
  memory: mémoire demandée
  expects-cpu: « {value} » n’est pas un nombre de CPU. Écrivez 2, 0.5 ou 500m (millicœurs).
  expects-memory: « {value} » n’est pas une quantité de mémoire. Écrivez 512Mi ou 2Gi.
exercises:
  practise: Exercices Kubernetes
  first: Premier exercice
  here: 'Progression : {done} sur {count}. À suivre :'
  start: Commencer
  go-on: Continuer
  all-solved: Les {count} exercices sont résolus
  everyone: Bravo !
  own: 'Continuez à expérimenter : arrêtez un composant, isolez un nœud ou ajoutez des réplicas.'
  free: Ouvrir le bac à sable
  sheet: Fiche à imprimer
  reset: Réinitialiser la progression
  confirm-reset: Réinitialiser votre progression et effacer votre travail sur tous les exercices ?
  restart: Recommencer
  place: '{nth} sur {count}'
  all: Tous les exercices
  hint: Indice
  nth-hint: Indice {nth}
  take-file: Insérer le manifeste
  take-line: Insérer la commande
  checklist: Objectifs
  nth-condition: Condition {nth}
  met: Atteint
  unmet: Non atteint
  control-plane-stopped: Tout le plan de contrôle est en marche
  unstable: Le résultat est durable (il va bientôt changer)
  waiting-for: Il reste à attendre que le cluster atteigne « {goal} ». 10× accélère le temps.
  waiting-to-settle: Il reste à attendre que le cluster se stabilise…
  solved: 'Résolu : {title}'
  again: Revoir
  what: '{count, plural, one {# exercice} other {# exercices}} sur un cluster simulé, où vous pouvez revenir sur toute erreur.'
  place-label: '{nth} sur {count} : voir tous les exercices'
  hint-label: Indice {nth}.
  show-hint: '{count, plural, one {Voir l’indice} other {Voir l’indice {nth} sur {count}}}'
  lesson: 'Leçon :'
  to-lesson: Retour à la leçon
  next-exercise: Exercice suivant
  next-unit: 'Suite : {title}'
  results: Copier mes résultats
  uninspected: Inspectez un objet pour voir son état ici.
  no-objects: Aucun objet ne correspond.
  scan: Scannez un QR code ou ouvrez {address}. Sans installation ni compte.
  who: Quels composants sont intervenus ?
  try: Scannez pour essayer
  begin: Commencer ici
  begin-key: Commencer l’exercice sur cette diapositive (t)
  starting: Le cluster démarre…
  nobody: Exercice inconnu. Lancez « podium exercises » pour afficher les exercices fournis.
  print: Imprimer
  unknown: L’exercice « {id} » est introuvable. Choisissez-en un ci-dessous.
  broken: 'Impossible de démarrer cet exercice : {why}'
editor:
  headline: |-
    Écrivez votre cours.
    Obtenez vos diapos.
  intro: Déposez ici un document avec ses titres et ses images. Une phrase de chaque paragraphe va sur une diapo. Vous voyez les autres pendant la présentation.
  choose-file: Choisir un fichier
  paste-text: Coller du texte
  open-example: Voir un exemple
  privacy-notice: 'Rien ne quitte cet ordinateur : ni compte, ni envoi. Un document Word, ou du Markdown d’Obsidian, de Notion, de Zettlr ou de tout autre éditeur.'
  download-editor: Télécharger cet éditeur
  download-editor-hint: en un seul fichier, utilisable hors ligne.
  drop-hint: Déposez pour ouvrir. Rien n’est envoyé
  new-article: |
    # Mon cours

    ## Pour commencer

    Écrivez ce que vous diriez. Votre texte devient des diapos.
  unsupported-format: Cette page lit le Markdown, le texte brut, les documents Word (.docx) et les notebooks Jupyter (.ipynb). Convertissez une présentation PowerPoint, un PDF ou une page web avec la commande « podium import », ou copiez-collez son texte ici. Les titres et les listes sont conservés.
  unreadable: Impossible de lire {name}. Réenregistrez-le dans l’application qui l’a créé, puis déposez-le ici.
  too-large: '{name} dépasse {limit} Mo une fois décompressé. Scindez-le, ou déposez son texte et ses images séparément.'
  deck-length: '{slides} diapos · {minutes} minutes'
  line-message: 'Ligne {line} : {message}'
  errors-heading: Corrigez ces erreurs avant de distribuer les diapos. D’ici là, la présentation saute celles qui risquent de montrer du contenu privé.
  output-refused: Rien n’a été exporté ni imprimé. Corrigez d’abord les erreurs.
  mark-public: Marquer comme public
  mark-public-hint: Pour une fausse alerte. Accepte ce bloc tel quel, sans rien démasquer
  public-rejected: Cette erreur ne peut pas être levée ici. Modifiez plutôt le texte.
  review-count: '{count} à vérifier'
  dangling-reference: « {word} … » renvoie à une phrase absente de la diapo.
  large-diagram: Ce diagramme dépasse la limite de {limit} {unit} et s’affiche comme du code. Divisez-le.
  diagram-characters: caractères
  diagram-lines: lignes
  diagram-nodes: nœuds
  diagram-arrows: flèches
  diagram-cells: cellules
  invalid-diagram: Ce diagramme ne peut pas être dessiné et s’affiche comme du code. Vérifiez sa syntaxe.
  undo: Annuler
  save: Enregistrer
  saved: Enregistré
  changed-on-disk: 'Le fichier a changé sur le disque depuis son ouverture : il n’a pas été écrasé. Téléchargez votre version pour la conserver, puis rouvrez le fichier.'
  download-copy: Télécharger ma version
  write-failed: '{name} n’a pas été enregistré : il a été déplacé ou supprimé, ou le navigateur n’a pas le droit de le modifier.'
  confirm-discard: '{name} contient des modifications non enregistrées. Les abandonner et ouvrir {other} ?'
  unknown-encoding: L’encodage de {name} n’est pas pris en charge (ligne {line}). Enregistrez-le en UTF-8, puis rouvrez-le.
  hidden-text: Le texte masqué de {name} n’a pas été importé.
  invisible-text: 'Un texte blanc ou invisible de {name} n’a pas été importé, car il peut s’agir d’une réponse. Pour l’afficher, changez sa couleur.'
  rotated-image: 'Une image de {name} est pivotée ou retournée dans Word, mais pas sur les diapos. Faites pivoter le fichier image, puis réinsérez-le.'
  locations: 'Voir {list}{more, plural, =0 {} one { et # autre endroit} other { et # autres endroits}}.'
  location-cell: la cellule {cell}
  location-text: « {text} »
  location-text-under-heading: « {text} » sous « {heading} »
  uncroppable-image: Une image rognée de {name} n’a pas été importée, car son format ne peut pas être rogné ici. Remplacez-la par un PNG ou un JPEG.
  unsupported-image: 'Une image de {name} n’a pas été importée : elle est seulement liée, ou dans un format que les navigateurs n’affichent pas (EMF, WMF, TIFF). Insérez-la en PNG ou en JPEG.'
  dropped-chart: 'Un graphique de {name} n’a pas été importé. Insérez-le comme image.'
  dropped-shape: 'Des traits, flèches ou autres formes de {name} n’ont pas été importés. Insérez le dessin comme image.'
  dropped-object: 'Un objet incorporé ou un champ de {name}, par exemple un tableur ou une ancienne équation, n’a pas été importé ou n’est qu’une image.'
  dropped-header: 'Les en-têtes et pieds de page de {name} n’ont pas été importés.'
  dropped-contents: 'La table des matières de {name} n’a pas été importée.'
  dropped-output: 'Une sortie interactive ou HTML de {name} n’a pas été importée ou apparaît en texte brut. Affichez-la comme image.'
  shortened-output: 'Le milieu d’une longue sortie de {name} a été omis. N’affichez que les lignes à montrer.'
  unknown-symbol: 'Un caractère d’une police de symboles dans {name} n’a pas d’équivalent Unicode et apparaît comme un point d’interrogation. Remplacez-le.'
  simplified-smartart: 'Un diagramme SmartArt de {name} est devenu une liste de son texte. Pour garder sa disposition, insérez-le comme image.'
  simplified-colour: 'Les couleurs du texte de {name} n’ont pas été conservées. Les mots en couleur dans un paragraphe sont surlignés.'
  simplified-numbering: 'Une liste de {name} a un format de numérotation non pris en charge. Elle utilise 1, 2, 3.'
  merged-cells: 'Les cellules fusionnées de {name} ont été scindées. Leur contenu est répété dans chaque cellule.'
  nested-table: 'Un tableau imbriqué dans une cellule de {name} est devenu des lignes de texte.'
  pandoc-formatting: 'pandoc peut modifier la numérotation, les soulignements, les blancs, les surlignages, les symboles et les tabulations de {name}. Vérifiez les diapos, ou enregistrez-le en .docx.'
  save-failed: 'Rien n’a été enregistré : podium present est arrêté ou ne peut pas écrire le fichier. Relancez-le, puis réessayez.'
  save-failed-file: 'Rien n’a été enregistré : {name} est en lecture seule. Autorisez l’écriture, puis enregistrez de nouveau.'
  save-failed-folder: 'Rien n’a été enregistré : le dossier de {name} est en lecture seule. Autorisez l’écriture, puis enregistrez de nouveau.'
  save-failed-full: 'Rien n’a été enregistré : le disque est plein. Faites de la place, puis enregistrez de nouveau.'
  save-failed-place: 'Rien n’a été enregistré : {name} est un fichier monté, comme dans un conteneur, et ne peut pas être remplacé. Copiez votre texte depuis l’éditeur.'
  save-failed-open: 'Rien n’a été enregistré : {name} est ouvert dans un autre programme. Fermez-le, puis enregistrez de nouveau.'
  saves-to: Enregistre dans {name}
  download-hint: Télécharge l’article avec vos modifications
  download-zip-hint: Télécharge l’article et ses images dans un fichier ZIP que vous pourrez rouvrir ici
  downloaded: '{name} a été téléchargé. Déposez-le ici pour reprendre plus tard.'
  hand-out: Distribuer
  print: Imprimer ou créer un PDF
  print-hint: Une diapo par page
  print-lesson: Imprimer le cours
  print-lesson-hint: Le texte complet à côté de chaque diapo
  single-file: Les diapos en un fichier
  single-file-hint: S’ouvre partout d’un double clic
  pptx: Fichier PowerPoint
  pptx-hint: Diapos modifiables, sans vos notes d’orateur
  pptx-notes: PowerPoint avec vos notes d’orateur
  pptx-notes-hint: Pour vous. Toute personne qui a le fichier peut lire vos notes privées
  pptx-progress: Création du fichier PowerPoint…
  pptx-placeholder: L’éditeur web ne peut pas exporter ce contenu.
  pptx-incomplete: 'Dans le fichier PowerPoint, il manque une vidéo, une scène ou une image sur {count, plural, one {la diapo} other {les diapos}} {slides}. Pour l’inclure, lancez podium export --format pptx.'
  pptx-images: 'Sur {count, plural, one {la diapo} other {les diapos}} {slides}, une figure est une image, et non des formes modifiables.'
  pptx-long-links: 'Sur {count, plural, one {la diapo} other {les diapos}} {slides}, un lien n’est pas cliquable, car son URL est trop longue pour PowerPoint.'
  pptx-failed: 'L’export PowerPoint a échoué : {reason}'
  present: Présenter
  legend-highlight: Le jaune
  legend-text: est sur les diapos. Le reste est public lui aussi, sauf s’il est estompé.
  edit: Modifier le texte
  done: Terminé
  article: L’article
  remove: Retirer
  image: 'Image : {name}'
  slide: 'Diapo {number} : {title}'
  title: Titre
  slide-not-editable: Cette diapo ne peut pas être modifiée seule. Modifiez plutôt son texte.
  cited-passage: Voici ce que dit l’article. Podium ne vérifie pas que la diapo a le même sens.
  no-cited-passage: Cette diapo ne cite aucun passage de l’article.
  click-sentence: Cliquez sur la phrase à afficher. Cliquez sur + pour en ajouter une.
  add: Montrer aussi cette phrase
  slide-content: 'Sur la diapo :'
  break: Nouvelle diapo à partir d’ici
  keep-as-text: Garder en texte public
  keep-as-text-hint: Retire la diapo. Son texte reste dans l’article, que voient les lecteurs du site et du polycopié
  merge: Fusionner avec la suivante
  merge-hint: Réunit les deux diapos s’il y a la place
  merge-too-large: Les deux diapos ne tiennent pas sur une seule
  text-too-long: Ce texte ne tient pas sur la diapo. Raccourcissez-le, ou commencez une nouvelle diapo.
  edit-outdated: Ce changement n’a pas été appliqué, car le précédent a modifié ou retiré sa diapo.
  edit-rejected: Ce changement ne peut pas s’appliquer à cette seule diapo. Modifiez plutôt son texte.
  ask-audience: Question au public…
  ask-audience-hint: Absente de la diapo, mais publique, comme le texte de l’article
  question: Votre question
  add-question: Ajouter la question publique
  hide: Cacher
  hide-block: Cacher tout le bloc
  hide-block-hint: Cette diapo partage un bloc (tableau, code, fichier inclus…) avec d’autres. Il est exclu en entier jusqu’à ce que vous le rétablissiez
  hide-hint: Exclue de tous les exports jusqu’à ce que vous la rétablissiez
  previous: Diapo précédente
  next: Diapo suivante
  close: Fermer
  notes: Mode présentateur
  end: Fin
  notes-placeholder: Le texte de l’article et vos notes d’orateur apparaissent ici quand les diapos sont montrées.
  up-next: Ensuite
  until: |-
    cette diapo jusqu’à {slide}
    tout jusqu’à {all}
  of: '{number} sur {all}'
  scene-placeholder: Scène animée
  scene-unavailable: Lancez podium present pour voir cette scène.
  file-missing: 'manque : déposez-la dans l’éditeur'
  custom-slide-unavailable: contient du code, que l’éditeur web n’exécute pas. Utilisez podium present pour la voir
  font-missing: La police {name} n’est pas installée. Installez-la, ou déposez son fichier ici et indiquez son nom dans l’article.
  directive-title: Titre
  directive-question: Question à l’auditoire (publique)
  directive-text: Texte de l’article (public)
  directive-skip: Notes d’orateur (privées)
  directive-hide: Caché
  directive-hide-start: Caché à partir d’ici
  directive-hide-end: Caché jusqu’ici
  directive-public: Marqué comme public
  directive-together: Fusionnée avec la suivante
  directive-break: Nouvelle diapo
  directive-minutes: Minutes
  directive-layout: Disposition
  directive-end: Dernière diapo
  directive-picture: Image
  directive-note: Note d’orateur (privée)
  directive-answer: Réponse
  preview:
    intro:
      title: Le soir, le chemin est plus long
      text: Le soir, le bleu se perd en route, et c’est le rouge qui arrive.
      notes: À midi, la lumière traverse l’air par le chemin le plus court.
    summary:
      title: À retenir
      items: |-
        La lumière blanche contient toutes les couleurs
        L’air renvoie le bleu de tous les côtés
        Un long chemin dans l’air laisse le rouge
    experiment:
      title: À vous d’essayer
      text: Versez quelques gouttes de lait dans un verre d’eau et éclairez-le avec une lampe de poche.
      notes: De côté, l’eau paraît bleue.

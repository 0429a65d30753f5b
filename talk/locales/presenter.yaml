# One sentence for the speaker to say at each step of a scene, keyed like its caption. It adds to the caption on the
# slide instead of repeating it.
en:
  # What a real cluster's log says of the step.
  cluster-story:
    said: '{wrote}'
  the-board:
    cards: Every object has a kind, a name and a few fields.
    writers: They all talk to the API server, never to each other.
    nodes: The nodes go through the API server too.
  deployment-life:
    wish: From here on, you could close your laptop.
    replicaset: 'Nobody called this controller: it watches Deployments.'
    pods: So far, A, B and C are only objects in the API server.
    bound: Binding just writes a node’s name on the pod.
    ready: This is the status that kubectl get pods shows you.
    done: Every arrow started or ended at the API server.
  api-request:
    who: The object isn’t even decoded until both checks pass.
    defaults: You never wrote RollingUpdate, yet there it is.
    mutating: This is where a webhook would inject a sidecar.
    looks: A policy could ban the “latest” tag, for example.
    stored: That revision becomes the object’s resourceVersion.
    forbidden: We know who alice is, but no role allows this.
    invalid: This time the user is allowed, but the object is wrong.
  api-conflict:
    read: Both copies carry the same resourceVersion.
    bob: Carol doesn’t know it, but her copy is now out of date.
    refused: Without this check, she would undo Bob’s change.
    again: Nobody took a lock, and controllers work the same way.
  watch-fanout:
    once: The API server has just one watch on etcd for Services.
    all: One event comes in, and two thousand go out.
    more: So the API server always has an up-to-date copy.
    joins: Will etcd have to send the whole list?
    served: 'No: one number proves that the cache is up to date.'
  etcd-watch:
    polling: If every component did this, the API server would drown.
    opened: Each component sent its request once, when it started.
    created: etcd has one counter, and only the API server writes to it.
    cached: The revision is the resourceVersion that you see in YAML.
    added: The kubelets sleep on, because the pod has no node yet.
    bound: 'The scheduler never calls the kubelet: it only writes.'
    matched: The scheduler gets MODIFIED, but to this kubelet the pod is new.
    fan-out: The API server fans out from memory, to one kubelet only.
  watch-breaks:
    tape: There is one revision counter for the whole cluster.
    watches: Each watch remembers the last revision it received.
    broken: Connections drop all the time, so this is routine.
    after: Nothing is lost, and nothing arrives twice.
    longer: Will the same trick work this time?
    compacted: By default, only about five minutes of history are kept.
    refused: An error is better than silently skipping changes.
    relisted: It missed some steps, but it has the current state.
  rolling-update:
    wish: This is another app, shop, with three pods on version 1.
    second: maxSurge allows one extra pod, so four in total.
    asked: Until the probe succeeds, this pod gets no traffic.
    less: maxUnavailable rounds down to zero, so three stay Ready.
    more: The same two steps repeat for every pod.
    last: We never had fewer than three Ready pods.
  replicaset-rollout:
    one-version: This is another app, blog. Watch what its visitors get.
    edited: Only the desired state has changed. No pod has yet.
    created: maxSurge allows one extra pod, so four in total.
    first-swap: maxUnavailable rounds down to zero, so three stay Ready.
    second-swap: For a while, both versions answer visitors.
    last-swap: The controller only changes two numbers. The ReplicaSets do the rest.
    done: A rollback takes the same steps, in the other direction.
  bad-rollout:
    bad: The API server doesn’t check that an image exists.
    stuck: The rollout stalls, and visitors notice nothing.
    undo: 'Kubernetes doesn’t roll back by itself: you have to ask.'
    undone: The site wasn’t down for a single second.
  scheduler-decision:
    pending: 'Grey is what other pods requested: actual load never counts.'
    filter: If no node passes, kubectl describe pod lists these reasons.
    free: Shares count, not amounts, and they include the new pod.
    total: The highest total wins, and a tie is broken at random.
    bound: '{pod} stays Pending until that node’s kubelet has started it.'
    spread: Without spreading, one failure would take out all three pods.
  scheduler-unschedulable:
    full: Each pod requests two CPUs, and every slot is taken.
    why: You’ll find this message with kubectl describe pod.
    joins: The not-ready taint keeps pods away for now.
    ready: The kubelet reports, and a controller reacts.
    fits: 'Nobody resubmitted them: the scheduler watches nodes too.'
  preemption:
    urgent: No node has four CPUs free, so who has to go?
    victim: The urgent pod is nominated for that node, not yet bound.
    leaves: The desired state still says twelve replicas.
    takes: The replacement waits until there is room again.
  pod-starts:
    woken: The kubelet takes the pod’s spec and makes it real.
    sandbox: The CRI is the kubelet’s API to containerd or CRI-O.
    image: If this fails, you’ll see ImagePullBackOff.
    starts: The API server doesn’t know that yet.
    ready: Only now does kubectl get pods show it as Ready.
    again: 'No controller and no scheduler: the node handles it.'
  first-visit:
    list: This list changes whenever a pod becomes Ready, or stops being so.
    rule: The wheel stands for iptables or nftables rules.
    picks: It’s random, not round robin, so the counts are uneven.
  without-kube-proxy:
    stopped: The visitor gets the page, just as before.
    crash: CrashLoopBackOff means ever longer waits between restarts.
    changed: 'Compare the three nodes: only one still lists C.'
    old-rule: One request in three fails here until kube-proxy is back.
  load-balancer:
    wish: Kubernetes can’t create a load balancer on its own.
    asks: This request leaves the cluster for your provider’s API.
    tells: That’s the EXTERNAL-IP column in kubectl get service.
    visit: From the node onwards, it’s an ordinary Service.
  node-deleted:
    silent: From inside the cluster, there is no way to tell.
    asks: After a mere reboot, the answer would be yes.
    deleted: Its pods are then replaced on other nodes.
  node-silent:
    heartbeat: Dots are visitors, and this heartbeat says that {node} is alive.
    off: 'A dead machine can’t report its death: {pod} still gets traffic.'
    not-ready: kubectl now shows the node as NotReady.
    out-of-service: The list has changed, but the nodes still use the old rules.
    rules: Errors stop, because the balancer has already dropped {node}.
  node-lost:
    tolerated: Admission added these {seconds, number} seconds when {pod} was created.
    evicted: '{pod} stays Terminating until its node comes back or is removed.'
    replaced: 'Pods never move: this is a new pod, with a new name.'
    bound: The second clue pays off.
    ready: Minutes of waiting, then seconds to start a cached image.
    repaired: Nothing moves back, and nobody had to get up.
  etcd-raft:
    three: How many of these three can we afford to lose?
    noted: If the leader died now, this write could be lost.
    written: Only now does the API server get its answer.
    known: One slow member doesn’t slow down the cluster.
    stopped: The timeouts are random, so one member goes first.
    votes: A candidate needs an up-to-date log to get a vote.
    goes-on: Three members tolerate one failure, and five tolerate two.
    alone: Pods keep running, but nothing can change.
    back: So a timeout doesn’t mean that the write failed.
fr:
  cluster-story:
    said: '{wrote}'
  the-board:
    cards: Chaque objet a un type, un nom et quelques champs.
    writers: Tous parlent au serveur d’API, jamais entre eux.
    nodes: Les nœuds aussi passent par le serveur d’API.
  deployment-life:
    wish: À partir d’ici, vous pouvez fermer votre ordinateur.
    replicaset: 'Personne ne l’a appelé : il surveille les Deployments.'
    pods: Pour l’instant, A, B et C ne sont que des objets.
    bound: Affecter, c’est écrire le nom d’un nœud sur le pod.
    ready: C’est ce statut que vous montre kubectl get pods.
    done: Chaque flèche partait du serveur d’API ou y arrivait.
  api-request:
    who: L’objet n’est décodé qu’après ces deux contrôles.
    defaults: Vous n’avez jamais écrit RollingUpdate, et le voilà.
    mutating: C’est ici qu’un webhook injecterait un sidecar.
    looks: Une politique peut interdire le tag « latest », par exemple.
    stored: Cette révision devient la resourceVersion de l’objet.
    forbidden: On sait qui est alice, mais aucun rôle ne l’y autorise.
    invalid: Cette fois, on a le droit, mais l’objet est incorrect.
  api-conflict:
    read: Les deux copies portent la même resourceVersion.
    bob: Carol l’ignore, mais sa copie est déjà périmée.
    refused: Sans cette vérification, elle écraserait le travail de Bob.
    again: 'Aucun verrou : les contrôleurs font exactement pareil.'
  watch-fanout:
    once: Pour les Services, il n’y a qu’un watch sur etcd.
    all: Un événement entre, deux mille sortent.
    more: Le serveur d’API a donc toujours une copie à jour.
    joins: etcd va-t-il devoir envoyer toute la liste ?
    served: 'Non : un numéro suffit à prouver que le cache est à jour.'
  etcd-watch:
    polling: Si chaque composant faisait cela, le serveur d’API serait submergé.
    opened: Chaque composant a envoyé sa requête une fois, à son démarrage.
    created: etcd a un seul compteur, et seul le serveur d’API y écrit.
    cached: La révision, c’est la resourceVersion que montre le YAML.
    added: Les kubelets dorment, car le pod n’a pas encore de nœud.
    bound: 'Le scheduler n’appelle jamais le kubelet : il écrit, c’est tout.'
    matched: Le scheduler reçoit MODIFIED. Ce kubelet, lui, découvre le pod.
    fan-out: Le serveur d’API diffuse depuis sa mémoire, à un seul kubelet.
  watch-breaks:
    tape: Il n’y a qu’un compteur de révisions pour tout le cluster.
    watches: Chaque watch retient la dernière révision reçue.
    broken: Une connexion qui tombe, c’est la routine.
    after: Rien n’est perdu, rien n’arrive en double.
    longer: La même méthode va-t-elle encore marcher ?
    compacted: Par défaut, l’historique ne couvre qu’environ cinq minutes.
    refused: Mieux vaut une erreur que des changements perdus en silence.
    relisted: Il a manqué des étapes, mais il connaît l’état actuel.
  rolling-update:
    wish: Voici une autre application, shop, et ses trois pods v1.
    second: maxSurge autorise un pod de plus, soit quatre au total.
    asked: Tant que la sonde échoue, ce pod ne reçoit aucun trafic.
    less: 'maxUnavailable s’arrondit à zéro : trois pods restent prêts.'
    more: Ces deux étapes se répètent pour chaque pod.
    last: Il n’y a jamais eu moins de trois pods prêts.
  replicaset-rollout:
    one-version: Voici une autre application, blog. Regardez ce que reçoivent ses visiteurs.
    edited: Seul l’état souhaité a changé. Aucun pod n’a encore bougé.
    created: maxSurge autorise un pod de plus, donc quatre en tout.
    first-swap: maxUnavailable est arrondi à zéro, donc trois restent Ready.
    second-swap: Pendant un moment, les deux versions répondent aux visiteurs.
    last-swap: Le contrôleur ne change que deux nombres. Les ReplicaSets font le reste.
    done: Un rollback suit les mêmes étapes, dans l’autre sens.
  bad-rollout:
    bad: Le serveur d’API ne vérifie pas que l’image existe.
    stuck: La mise à jour se bloque, et les visiteurs ne voient rien.
    undo: 'Le rollback n’est pas automatique : il faut le demander.'
    undone: Le site n’a pas été coupé une seule seconde.
  scheduler-decision:
    pending: 'En gris, les requests des autres pods : la charge ne compte pas.'
    filter: Si aucun nœud ne passe, kubectl describe pod liste ces motifs.
    free: On compare des parts, pas des quantités, nouveau pod compris.
    total: Le meilleur total gagne. En cas d’égalité, on tire au sort.
    bound: '{pod} reste Pending tant que le kubelet ne l’a pas démarré.'
    spread: Sans répartition, une seule panne emporterait les trois pods.
  scheduler-unschedulable:
    full: Chaque pod demande deux CPU, et tout est déjà réservé.
    why: Vous trouverez ce message avec kubectl describe pod.
    joins: Pour l’instant, le taint not-ready écarte les pods.
    ready: Le kubelet signale, un contrôleur réagit.
    fits: 'Personne n’a rien relancé : le scheduler suit aussi les nœuds.'
  preemption:
    urgent: 'Aucun nœud n’a quatre CPU libres : qui doit partir ?'
    victim: Le pod urgent est pressenti pour ce nœud, pas encore affecté.
    leaves: L’état souhaité dit toujours douze réplicas.
    takes: Le remplaçant attend qu’une place se libère.
  pod-starts:
    woken: Le kubelet part de la spec du pod pour le faire exister.
    sandbox: La CRI, c’est l’API entre le kubelet et containerd ou CRI-O.
    image: En cas d’échec, vous verrez ImagePullBackOff.
    starts: Le serveur d’API ne le sait pas encore.
    ready: C’est seulement maintenant que kubectl le voit prêt.
    again: 'Ni contrôleur ni scheduler : le nœud s’en charge seul.'
  first-visit:
    list: Cette liste change dès qu’un pod devient prêt ou cesse de l’être.
    rule: La roue représente des règles iptables ou nftables.
    picks: C’est un tirage au sort, d’où ces totaux inégaux.
  without-kube-proxy:
    stopped: Le visiteur reçoit sa page, comme avant.
    crash: 'CrashLoopBackOff : des redémarrages de plus en plus espacés.'
    changed: 'Comparez les trois nœuds : un seul connaît encore C.'
    old-rule: Ici, une requête sur trois échoue tant que kube-proxy manque.
  load-balancer:
    wish: Kubernetes ne sait pas créer un load balancer tout seul.
    asks: Cette requête sort du cluster, vers l’API du fournisseur.
    tells: C’est la colonne EXTERNAL-IP de kubectl get service.
    visit: À partir du nœud, c’est un Service ordinaire.
  node-deleted:
    silent: Depuis le cluster, impossible de le savoir.
    asks: Après un simple redémarrage, la réponse serait oui.
    deleted: Ses pods sont ensuite remplacés sur d’autres nœuds.
  node-silent:
    heartbeat: Chaque point est un visiteur. Ce heartbeat prouve que {node} est en vie.
    off: 'Une machine morte ne prévient pas : {pod} reçoit encore du trafic.'
    not-ready: kubectl affiche maintenant le nœud en NotReady.
    out-of-service: La liste a changé, mais les nœuds gardent les anciennes règles.
    rules: Plus d’erreur, car le load balancer a déjà écarté {node}.
  node-lost:
    tolerated: L’admission a ajouté ces {seconds, number} secondes à la création de {pod}.
    evicted: '{pod} reste Terminating jusqu’au retour ou au retrait de son nœud.'
    replaced: 'Un pod ne déménage pas : c’est un nouveau pod, un autre nom.'
    bound: Voilà à quoi servait le second indice.
    ready: Avec l’image en cache, le démarrage prend quelques secondes.
    repaired: Rien ne revient en arrière, et personne n’a dû se lever.
  etcd-raft:
    three: Combien de ces trois membres peut-on perdre ?
    noted: Si le leader tombait maintenant, l’écriture serait en danger.
    written: Le serveur d’API ne reçoit sa réponse que maintenant.
    known: Un membre lent ne ralentit pas le cluster.
    stopped: 'Les délais sont aléatoires : l’un des deux réagit avant.'
    votes: Pour obtenir une voix, il faut un journal à jour.
    goes-on: Trois membres tolèrent une panne, cinq en tolèrent deux.
    alone: Les pods tournent toujours, mais plus rien ne peut changer.
    back: Un délai dépassé ne veut donc pas dire que l’écriture a échoué.

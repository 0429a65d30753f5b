# Definitions for the handout and for the tooltips on slides. Keys are lower case and singular.
# The first of several synonyms heads their entry in the reading view and the handout.
en:
  admission: The API server step in which plugins and policies can modify or reject an object before it is stored.
  affinity: A pod’s rules for the nodes that it requires or prefers, based on their labels or on the pods that they run.
  allocatable: The CPU and memory on a node that are available to pods.
  authentication: Establishes who is making a request. Invalid credentials get a 401.
  authorization: Checks that the user is allowed to make a request. If not, the answer is 403.
  bare metal: Physical servers that you run yourself, without a cloud provider.
  binding: &binding The write with which the scheduler assigns a pod to a node.
  bind: *binding
  cka: Certified Kubernetes Administrator, a hands-on exam on running clusters.
  ckad: Certified Kubernetes Application Developer, a hands-on exam on deploying applications.
  cks: Certified Kubernetes Security Specialist, a hands-on exam that requires the CKA.
  cloud-controller-manager: Runs the controllers that call a cloud provider’s API, for nodes, routes and load balancers.
  cluster: A control plane and the nodes that it manages.
  clusterip: The default Service type, with a stable IP address that is reachable only inside the cluster.
  cncf: The Cloud Native Computing Foundation, the vendor-neutral home of Kubernetes.
  cni: Container Network Interface, through which a network plugin gives a pod its address.
  committed: An etcd write is committed once a quorum has stored it.
  compaction: Discards old revisions from etcd’s history.
  configmap: An object that holds configuration for pods.
  container: An isolated process, started from an image.
  control loop: &control-loop The cycle that a controller repeats forever, in which it observes, compares and acts.
  loop: *control-loop
  control plane: The components that store the cluster’s state and make its decisions.
  controller: A control loop that brings the current state in line with the desired state.
  cordon: Marks a node unschedulable. Its pods keep running.
  coredns: The cluster’s DNS server, which resolves Service names.
  crashloopbackoff: A container keeps crashing, and the kubelet waits longer before each restart.
  cri: Container Runtime Interface, through which the kubelet calls the container runtime.
  csi: Container Storage Interface, through which Kubernetes calls storage drivers.
  current state: What exists in the cluster now, as reported in each object’s status.
  daemonset: Runs one pod on every node, or on every selected node.
  declarative: You describe the result you want, and Kubernetes works out the steps.
  defaulting: The API server fills in the fields that you left out.
  deployment: Declares how many replicas of a pod should run, and rolls out new versions.
  desired state: &desired-state What you declare should exist. It is stored in each object’s spec.
  desired: *desired-state
  distribution: A vendor’s packaging of Kubernetes that you run yourself, such as OpenShift or k3s.
  drain: Cordons a node and evicts its pods, usually for maintenance.
  endpointslice: Lists the pod addresses behind a Service, and which of them are ready.
  etcd: The distributed key-value store that holds every object in the cluster.
  event: A watch event reports a change to an object. An Event object is a short-lived log entry.
  eviction: &eviction The cluster deletes a pod to get it off its node.
  evicted: *eviction
  external ip: The address at which a Service can be reached from outside the cluster.
  failedscheduling: The Event that explains why no node fits a pod.
  filtering: &filtering The scheduling phase that rules out the nodes on which a pod can’t run.
  filter: *filtering
  graduated: The CNCF’s highest maturity level, after sandbox and incubating.
  health check: A test that is repeated to see whether something still answers. A load balancer stops using a node that fails it.
  heartbeat: The regular Lease renewal that shows a node is alive.
  high availability: Running several copies of the control plane, so that it survives the loss of a machine.
  image: The packaged files from which a container starts.
  imagepullbackoff: The image couldn’t be pulled, and the kubelet is waiting to try again.
  imperative: You give a command, and it runs once.
  incubating: The CNCF’s middle maturity level, for growing projects that are used in production.
  installer: A tool that sets up a cluster for you to run, such as Kubespray or kOps.
  iptables: The Linux packet rules that kube-proxy uses by default.
  kaas: Kubernetes as a service, another name for managed Kubernetes.
  kcna: Kubernetes and Cloud Native Associate, an entry-level multiple-choice exam.
  kcsa: Kubernetes and Cloud Native Security Associate, a multiple-choice exam on security.
  kernel: The core of a machine’s operating system. It forwards network packets.
  kube-apiserver: &kube-apiserver The API server is the front end of the control plane. It validates objects, stores them in etcd and notifies watchers.
  api: *kube-apiserver
  api server: *kube-apiserver
  kube-controller-manager: The control plane component that runs the built-in controllers.
  kube-proxy: Writes the kernel rules on each node that route Service traffic to pods.
  kube-scheduler: &kube-scheduler Assigns each new pod to a node.
  scheduler: *kube-scheduler
  kubeconfig: The file that gives kubectl a cluster’s address and your credentials.
  kubectl: The command-line client for the Kubernetes API.
  kubelet: The agent on each node. It runs the node’s pods and reports their status.
  kubernetes: An open source system that runs containers on a cluster of machines and keeps them in their desired state.
  label: A key and value on an object, used to select it.
  landscape: The CNCF’s catalogue of cloud native projects, products and companies.
  leader: The one copy of a component that has been elected to be in charge.
  lease: A small object that a component renews regularly to show that it is alive, or still the leader.
  limit: The most CPU or memory that a container may use.
  liveness probe: A check that the kubelet repeats. If it keeps failing, the container is restarted.
  loadbalancer: A Service type that gets an external IP address from the cloud provider.
  managed: Describes a Kubernetes service whose control plane is run by a provider.
  manifest: A YAML or JSON file that describes objects.
  minikube: A tool that runs a small cluster on your own computer.
  namespace: A group of objects with its own names and permissions.
  node: A physical or virtual machine that runs pods.
  nodeport: A Service type that also opens the same port on every node.
  notready: How kubectl shows a node that is unhealthy or has stopped sending heartbeats.
  object: A record in the Kubernetes API, such as a pod or a Deployment.
  oci: The Open Container Initiative, which specifies container images and how to run them.
  optimistic concurrency: Writers take no locks. An update based on an old resourceVersion fails with 409 Conflict.
  pending: A pod that is waiting for a node, or for its containers to be set up.
  pod: One or more containers that run together and share an IP address. The smallest unit that Kubernetes deploys.
  preemption: The scheduler evicts lower-priority pods to make room for a higher-priority one.
  priorityclass: A named priority that you can give to pods.
  quota: A limit on the resources that all the objects of a namespace can request.
  quorum: A majority of etcd’s members, which every write needs.
  raft: The consensus protocol that keeps etcd’s members in agreement.
  rbac: Role-based access control, which defines who can do what.
  readiness probe: &readiness-probe A check that the kubelet repeats. A readiness probe tells it whether a pod can serve traffic.
  probe: *readiness-probe
  ready: A Ready pod can serve traffic, and a Ready node can run pods.
  reconciliation: &reconciliation Bringing the current state in line with the desired state.
  reconcile: *reconciliation
  replica: One of several identical pods.
  replicaset: Maintains a number of identical pods. A Deployment has one for each version.
  request: A resource request is the CPU or memory reserved for a container. An API request is a call to the API server.
  resourceversion: An object’s version. It comes from the etcd revision of the object’s last change.
  revision: The sequence number of a change in etcd.
  rollback: A return to an earlier version of a Deployment.
  rolling update: &rolling-update The gradual replacement of a Deployment’s pods with a new version.
  rollout: *rolling-update
  runc: The program that a container runtime usually calls to start a container’s process.
  runtime: The software that pulls images and runs containers, such as containerd or CRI-O.
  sandbox: A pod’s sandbox is the environment that its containers share. At the CNCF, sandbox is the first maturity level.
  scoring: &scoring The scheduling phase that ranks the nodes that passed the filters.
  score: *scoring
  selector: Selects objects by their labels or fields.
  self-healing: Kubernetes restarts or replaces what has failed, without being asked.
  service: A stable address for a changing set of pods.
  service account: The identity that a pod uses to call the API server.
  spec: The part of an object that holds its desired state.
  statefulset: Manages pods that each keep a stable name and their own storage.
  static pod: A pod that the kubelet starts from a local file, without the API server.
  status: The part of an object that reports its current state.
  taint: A mark on a node that repels every pod without a matching toleration.
  taint-eviction controller: &taint-eviction-controller Evicts pods that don’t tolerate a node’s NoExecute taint, or whose toleration has run out.
  taint-eviction: *taint-eviction-controller
  taint-eviction-controller: *taint-eviction-controller
  terminating: A pod that has been deleted, but isn’t yet confirmed to have stopped.
  toleration: &toleration Allows a pod on a node with a matching taint, optionally for a limited time.
  tolerationseconds: *toleration
  validation: The API server’s check that an object’s fields are valid. If not, the answer is 422.
  version skew: The difference in version between the components of a cluster.
  watch: An API request that stays open and streams every change.
  watch cache: &watch-cache The API server’s in-memory copy of objects, from which it serves watches.
  cache: *watch-cache
  webhook: An external service that the API server calls, for example during admission.
fr:
  admission: L’étape où, dans le serveur d’API, des plugins et des règles peuvent modifier ou refuser un objet avant son enregistrement.
  affinité: &affinity Les règles d’un pod sur les nœuds qu’il exige ou préfère, d’après leurs labels ou les pods qu’ils exécutent.
  affinity: *affinity
  allocatable: &allocatable Le CPU et la mémoire d’un nœud qui sont disponibles pour les pods.
  allouable: *allocatable
  authentification: Établit qui envoie une requête. Des identifiants invalides donnent un 401.
  autoréparation: Kubernetes redémarre ou remplace de lui-même ce qui est tombé en panne.
  autorisation: Vérifie que l’utilisateur a le droit de faire cette requête. Sinon, la réponse est 403.
  bare metal: Des serveurs physiques que vous exploitez vous-même, sans fournisseur de cloud.
  binding: L’écriture par laquelle le scheduler affecte un pod à un nœud.
  boucle de contrôle: &control-loop Le cycle qu’un contrôleur répète sans fin pour observer, comparer et agir.
  boucle: *control-loop
  cache: La copie des objets que le serveur d’API garde en mémoire pour servir les watches.
  cka: Certified Kubernetes Administrator, un examen pratique sur l’administration de clusters.
  ckad: Certified Kubernetes Application Developer, un examen pratique sur le déploiement d’applications.
  cks: Certified Kubernetes Security Specialist, un examen pratique qui exige la CKA.
  cloud-controller-manager: Exécute les contrôleurs qui appellent l’API d’un fournisseur de cloud, pour les nœuds, les routes et les load balancers.
  cluster: Un plan de contrôle et les nœuds qu’il gère.
  clusterip: Le type de Service par défaut, avec une adresse IP stable joignable seulement depuis le cluster.
  cncf: La Cloud Native Computing Foundation, qui héberge Kubernetes indépendamment des éditeurs.
  cni: Container Network Interface, l’interface par laquelle un plugin réseau donne son adresse à un pod.
  compactage: Efface les anciennes révisions de l’historique d’etcd.
  compte de service: L’identité avec laquelle un pod appelle le serveur d’API.
  concurrence optimiste: Personne ne pose de verrou. Une mise à jour fondée sur une ancienne resourceVersion échoue avec 409 Conflict.
  configmap: Un objet qui contient de la configuration pour les pods.
  conteneur: Un processus isolé, lancé à partir d’une image.
  contrôleur: Une boucle de contrôle qui ramène l’état actuel à l’état souhaité.
  cordon: Ferme un nœud aux nouveaux pods. Ceux qui s’y trouvent continuent de tourner.
  coredns: Le serveur DNS du cluster, qui résout les noms des Services.
  crashloopbackoff: Un conteneur plante en boucle et le kubelet espace de plus en plus les redémarrages.
  cri: Container Runtime Interface, l’interface par laquelle le kubelet appelle le runtime de conteneurs.
  csi: Container Storage Interface, l’interface par laquelle Kubernetes appelle les pilotes de stockage.
  daemonset: Exécute un pod sur chaque nœud, ou sur chaque nœud sélectionné.
  déclaratif: &declarative Vous décrivez le résultat voulu et Kubernetes en déduit les étapes.
  déclarative: *declarative
  deployment: Déclare combien de réplicas d’un pod doivent tourner, et déploie les nouvelles versions.
  distribution: Une version de Kubernetes fournie par un éditeur, que vous exploitez vous-même, comme OpenShift ou k3s.
  drain: Ferme un nœud et en évince les pods, en général pour une maintenance.
  écart de versions: La différence de version entre les composants d’un cluster.
  endpointslice: Liste les adresses des pods derrière un Service, et indique lesquelles sont prêtes.
  état actuel: Ce qui existe en ce moment dans le cluster, d’après le status de chaque objet.
  état souhaité: &desired-state Ce qui doit exister d’après votre déclaration. Il est enregistré dans la spec de chaque objet.
  souhaité: *desired-state
  etcd: La base clé-valeur distribuée qui contient tous les objets du cluster.
  événement: &event Un événement de watch signale le changement d’un objet. Un objet Event est une entrée de journal éphémère.
  event: *event
  éviction: &eviction Le cluster supprime un pod pour le retirer de son nœud.
  évincé: *eviction
  failedscheduling: L’Event qui explique pourquoi aucun nœud ne convient à un pod.
  filtrage: &filtering La phase où le scheduler écarte les nœuds sur lesquels un pod ne peut pas tourner.
  filtrer: *filtering
  graduated: Le plus haut niveau de maturité de la CNCF, après sandbox et incubating.
  haute disponibilité: Faire tourner plusieurs copies du plan de contrôle pour qu’il survive à la perte d’une machine.
  health check: Un test répété pour savoir si un élément répond encore. Un load balancer cesse d’utiliser un nœud qui y échoue.
  heartbeat: Le renouvellement régulier du Lease, qui montre qu’un nœud est en vie.
  image: L’ensemble de fichiers à partir duquel un conteneur démarre.
  imagepullbackoff: L’image n’a pas pu être téléchargée et le kubelet attend avant de réessayer.
  impératif: &imperative Vous donnez une commande, qui s’exécute une seule fois.
  impérative: *imperative
  incubating: Le niveau de maturité intermédiaire de la CNCF, pour des projets en croissance utilisés en production.
  installateur: Un outil qui installe un cluster que vous exploitez ensuite, comme Kubespray ou kOps.
  ip externe: L’adresse à laquelle on joint un Service depuis l’extérieur du cluster.
  iptables: Les règles de traitement des paquets de Linux, que kube-proxy utilise par défaut.
  kaas: Kubernetes as a service, autre nom du Kubernetes managé.
  kcna: Kubernetes and Cloud Native Associate, un QCM de niveau débutant.
  kcsa: Kubernetes and Cloud Native Security Associate, un QCM sur la sécurité.
  kube-apiserver: &kube-apiserver Le serveur d’API est le point d’entrée du plan de contrôle. Il valide les objets, les enregistre dans etcd et prévient les abonnés.
  api: *kube-apiserver
  serveur d’api: *kube-apiserver
  kube-controller-manager: Le composant du plan de contrôle qui exécute les contrôleurs intégrés.
  kube-proxy: Écrit sur chaque nœud les règles du noyau qui acheminent le trafic des Services vers les pods.
  kube-scheduler: &kube-scheduler Affecte chaque nouveau pod à un nœud.
  scheduler: *kube-scheduler
  kubeconfig: Le fichier qui donne à kubectl l’adresse d’un cluster et vos identifiants.
  kubectl: Le client en ligne de commande de l’API Kubernetes.
  kubelet: L’agent présent sur chaque nœud. Il en exécute les pods et publie leur état.
  kubernetes: Un système open source qui exécute des conteneurs sur un cluster de machines et les maintient dans l’état souhaité.
  label: Une clé et une valeur posées sur un objet, qui servent à le sélectionner.
  leader: La copie d’un composant qui a été élue pour diriger.
  lease: Un petit objet qu’un composant renouvelle régulièrement pour montrer qu’il est en vie, ou toujours leader.
  limite: Le maximum de CPU ou de mémoire qu’un conteneur peut consommer.
  liveness probe: Un test que le kubelet répète. S’il échoue plusieurs fois de suite, le conteneur est redémarré.
  loadbalancer: Un type de Service qui reçoit une adresse IP externe du fournisseur de cloud.
  managé: Se dit d’un service Kubernetes dont le plan de contrôle est exploité par un fournisseur.
  manifeste: Un fichier YAML ou JSON qui décrit des objets.
  minikube: Un outil qui fait tourner un petit cluster sur votre ordinateur.
  namespace: Un groupe d’objets qui a ses propres noms et ses propres droits.
  nodeport: Un type de Service qui ouvre en plus le même port sur chaque nœud.
  notation: &scoring La phase où le scheduler classe les nœuds qui ont passé les filtres.
  noter: *scoring
  score: *scoring
  notready: Ce que kubectl affiche pour un nœud défaillant ou qui n’envoie plus de heartbeats.
  noyau: Le cœur du système d’exploitation d’une machine. C’est lui qui achemine les paquets.
  nœud: &node Une machine physique ou virtuelle qui exécute des pods.
  node: *node
  objet: Un enregistrement de l’API Kubernetes, par exemple un pod ou un Deployment.
  oci: L’Open Container Initiative, qui spécifie les images de conteneurs et leur exécution.
  panorama: Le catalogue des projets, produits et entreprises du cloud native, tenu par la CNCF.
  pending: Un pod qui attend un nœud ou la mise en place de ses conteneurs.
  plan de contrôle: Les composants qui conservent l’état du cluster et prennent les décisions.
  pod: Un ou plusieurs conteneurs qui tournent ensemble et partagent une adresse IP. La plus petite unité que Kubernetes déploie.
  pod statique: Un pod que le kubelet démarre à partir d’un fichier local, sans le serveur d’API.
  préemption: Le scheduler évince des pods moins prioritaires pour faire de la place à un pod plus prioritaire.
  priorityclass: Une priorité nommée, que l’on peut attribuer à des pods.
  quota: Une limite aux ressources que peuvent demander les objets d’un namespace.
  quorum: La majorité des membres d’etcd, nécessaire à toute écriture.
  raft: Le protocole de consensus qui maintient l’accord entre les membres d’etcd.
  rbac: Le contrôle d’accès par rôles, qui définit qui peut faire quoi.
  readiness probe: &readiness-probe Un test que le kubelet répète. La readiness probe lui indique si un pod peut recevoir du trafic.
  probe: *readiness-probe
  ready: Un pod Ready peut recevoir du trafic et un nœud Ready peut exécuter des pods.
  réconciliation: Le fait de ramener l’état actuel à l’état souhaité.
  réplica: &replica Un pod parmi plusieurs pods identiques.
  replica: *replica
  replicaset: Maintient un nombre de pods identiques. Un Deployment en a un par version.
  request: Le CPU ou la mémoire réservés pour un conteneur.
  requête: Un appel HTTP au serveur d’API, pour lire, écrire ou suivre des objets.
  resourceversion: La version d’un objet. Elle provient de la révision etcd de son dernier changement.
  révision: Le numéro d’ordre d’un changement dans etcd.
  rollback: Le retour à une version antérieure d’un Deployment.
  rolling update: &rolling-update Le remplacement progressif des pods d’un Deployment par une nouvelle version.
  rollout: *rolling-update
  runc: Le programme qu’un runtime appelle en général pour lancer le processus d’un conteneur.
  runtime: Le logiciel qui télécharge les images et exécute les conteneurs, comme containerd ou CRI-O.
  sandbox: La sandbox d’un pod est l’environnement que partagent ses conteneurs. À la CNCF, c’est le premier niveau de maturité.
  sélecteur: Sélectionne des objets d’après leurs labels ou leurs champs.
  service: Une adresse stable pour un ensemble de pods qui change.
  spec: La partie d’un objet qui contient son état souhaité.
  statefulset: Gère des pods qui gardent chacun un nom stable et leur propre stockage.
  status: La partie d’un objet qui décrit son état actuel.
  taint: Une marque sur un nœud, qui écarte tous les pods dépourvus de la tolérance correspondante.
  taint-eviction-controller: Évince les pods qui ne tolèrent pas un taint NoExecute de leur nœud, ou dont la tolérance a expiré.
  terminating: Un pod supprimé dont l’arrêt n’est pas encore confirmé.
  tolérance: &toleration Autorise un pod sur un nœud qui porte le taint correspondant, éventuellement pour une durée limitée.
  tolerationseconds: *toleration
  validation: La vérification des champs d’un objet par le serveur d’API. En cas d’erreur, la réponse est 422.
  validée: Une écriture dans etcd est validée dès qu’un quorum l’a enregistrée.
  watch: Une requête à l’API qui reste ouverte et transmet chaque changement.
  webhook: Un service externe que le serveur d’API appelle, par exemple pendant l’admission.
# Other words that find a term in the site's search. A line applies to every language that defines one of its words.
aliases:
  affinity: [affinité, nodeSelector]
  authentication: [authentification, authn, login]
  authorization: [autorisation, authorisation, authz]
  bare metal: [baremetal, bare-metal, on-prem, on-premises, serveur dédié]
  cloud-controller-manager: [ccm]
  configmap: [cm, config map]
  container: [conteneur]
  control loop: [boucle de contrôle, reconcile loop, reconciliation loop]
  control plane: [plan de contrôle, controlplane, master, maître]
  controller: [contrôleur]
  coredns: [kubedns, kube-dns, service discovery, découverte de services]
  current state: [état actuel, actual state, état réel]
  daemonset: [ds, daemon set]
  deployment: [deploy, déploiement]
  desired state: [état souhaité, état désiré, état voulu]
  endpointslice: [ep, point de terminaison]
  etcd: [database, datastore, kv, base de données, valeurs de clés]
  event: [événement]
  high availability: [haute disponibilité, ha]
  kube-apiserver: [apiserver, api-server, api server, serveur d’api, serveur api]
  kube-controller-manager: [kcm, gestionnaire de contrôleurs]
  kube-proxy: [kubeproxy]
  kube-scheduler: [planificateur, planifier, planification, ordonnanceur, ordonnancement]
  kubectl: [cli, kubecontrol]
  kubernetes: [k8s]
  label: [étiquette]
  landscape: [panorama, paysage]
  limit: [limite]
  liveness probe: [health check, healthcheck, sonde de vivacité]
  loadbalancer: [lb, load balancer, équilibreur de charge, répartiteur de charge]
  managed: [managé, hosted, infogéré]
  manifest: [manifeste, yml]
  namespace: [ns, espace de noms]
  node: [nœud, minion]
  readiness probe: [health check, healthcheck, sonde]
  replica: [réplica, réplique]
  replicaset: [rs, replica set, replication controller, contrôleur de réplication, ensemble de réplication]
  rollback: [undo, retour arrière]
  rolling update: [mise à jour progressive, zero downtime]
  runtime: [docker, moteur de conteneurs]
  selector: [sélecteur]
  self-healing: [autoréparation, auto-réparation, auto-healing]
  service: [svc]
  service account: [compte de service, serviceaccount]
  statefulset: [sts, stateful set]
  static pod: [pod statique]
  taint: [teinte]
  toleration: [tolérance]
  version skew: [écart de versions]
  watch: [surveillant]

import {
  checkpoint,
  createExampleCluster,
  createFromManifest,
  defineScene,
  DEPLOYMENT_MANIFEST,
  noInput,
  observeCluster,
  pass,
  withVerb,
} from '#kubernetes/scenes'

/**
 * Question: which component does the API server call once the Deployment is stored? Runs the cluster until all pods are
 * ready.
 */
export default defineScene<null>({
  name: 'who-is-called',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = createExampleCluster()
    const { step } = observeCluster(cluster, {
      actors: [
        'kubectl',
        'deployment-controller',
        'replicaset-controller',
        'endpointslice-controller',
        'kube-scheduler',
      ],
      cards: ['Deployment/web'],
      nodes: ['node-1', 'node-2', 'node-4'],
    })
    createFromManifest(cluster, DEPLOYMENT_MANIFEST)
    const asked = step([withVerb('creates', 'kubectl writes Deployment/web')])

    const later = checkpoint(cluster)
    pass(later, 60_000)
    // Anything other than an etcd request, a response or a watch event would be a call.
    const called = later.trace.find(
      ({ kind, from, to }) =>
        from === 'kube-apiserver' && !to.startsWith('etcd') && kind !== 'Response' && kind !== 'WatchEvent',
    )
    show(
      'asked',
      {},
      {
        ...asked,
        answer: { key: 'called', params: { who: called ? called.to.split('/')[0]!.replace('kube-', '') : 'nobody' } },
      },
    )
  },
})

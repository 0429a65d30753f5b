import type { Tutorial } from './run-tutorial.ts'

const names = `get pods -o go-template --template '{{range .items}}{{.metadata.name}}{{"\\n"}}{{end}}'`
const nodePort = `get services/kubernetes-bootcamp -o go-template='{{(index .spec.ports 0).nodePort}}'`
const greeting = /^Hello Kubernetes bootcamp! \| Running on: <POD> \| v=1$/m

export const basics: Tutorial = {
  url: 'https://kubernetes.io/docs/tutorials/kubernetes-basics/',
  steps: [
    ['version', /Server Version: v1\./],
    ['cluster-info', /Kubernetes control plane.* is running at/],
    ['get nodes', /Ready/],
    [
      'create deployment kubernetes-bootcamp --image=gcr.io/google-samples/kubernetes-bootcamp:v1',
      /^deployment.apps\/kubernetes-bootcamp created$/m,
    ],
    ['get deployments', /kubernetes-bootcamp +1\/1 +1 +1 /],
    [`POD=${names}`, /^kubernetes-bootcamp-\w+-\w+\n$/],
    ['get --raw /version', /"gitVersion": ?"v1\./],
    ['get --raw /api/v1/namespaces/default/pods/<POD>:8080/proxy/', greeting],

    ['get pods', /kubernetes-bootcamp-\w+-\w+ +1\/1 +Running +0 /],
    ['describe pods', /Image: +gcr.io\/google-samples\/kubernetes-bootcamp:v1[\s\S]*Events:[\s\S]*Started/],
    ['logs <POD>', /Kubernetes Bootcamp App Started/],
    ['exec <POD> -- env', /^HOSTNAME=kubernetes-bootcamp-/m],
    ['exec -ti <POD> -- bash', /^(?:Unable to use a TTY[^\n]*\n)?$/],

    ['get services', /kubernetes +ClusterIP/],
    ['expose deployment/kubernetes-bootcamp --type=NodePort --port 8080', /^service\/kubernetes-bootcamp exposed$/m],
    ['describe services/kubernetes-bootcamp', /NodePort: +<unset> +3\d{4}\/TCP\nEndpoints: +[\d.]+:8080\n/],
    [nodePort, /^3\d{4}$/],
    ['describe deployment', /Pod Template:\n +Labels: +app=kubernetes-bootcamp/],
    ['get pods -l app=kubernetes-bootcamp', /Running/],
    ['get services -l app=kubernetes-bootcamp', /NodePort/],
    ['label pods <POD> version=v1', /^pod\/\S+ labeled$/m],
    ['describe pods <POD>', /Labels: +app=kubernetes-bootcamp\n +pod-template-hash=\w+\n +version=v1/],
    ['get pods -l version=v1', /Running/],
    ['delete service -l app=kubernetes-bootcamp', /^service "kubernetes-bootcamp" deleted/m],
    ['get services', /^NAME[^\n]*\nkubernetes [^\n]*\n$/],
    ['exec -ti <POD> -- curl http://localhost:8080', greeting],

    ['expose deployment/kubernetes-bootcamp --type=LoadBalancer --port 8080', /exposed/],
    ['get rs', /kubernetes-bootcamp-\w+ +1 +1 +1 /],
    ['scale deployments/kubernetes-bootcamp --replicas=4', /scaled/],
    ['get deployments', /4\/4 +4 +4 /],
    ['get pods -o wide', /(?:[^\n]* Running [^\n]* 10\.[^\n]*\n){4}/],
    [
      'describe deployments/kubernetes-bootcamp',
      /Replicas: +4 desired \| 4 updated \| 4 total \| 4 available[\s\S]*from 1 to 4/,
    ],
    ['describe services/kubernetes-bootcamp', /Endpoints: +[\d.]+:8080,[\d.]+:8080,[\d.]+:8080 \+ 1 more/],
    ['scale deployments/kubernetes-bootcamp --replicas=2', /scaled/],
    ['get deployments', /2\/2 +2 +2 /],
    ['get pods -o wide', /^NAME[^\n]*\n(?:[^\n]*Running[^\n]*\n){2}$/],

    [
      'set image deployments/kubernetes-bootcamp kubernetes-bootcamp=docker.io/jocatalin/kubernetes-bootcamp:v2',
      /image updated/,
    ],
    ['get pods', /Running/],
    ['rollout status deployments/kubernetes-bootcamp', /successfully rolled out/],
    ['describe pods', /Image: +docker.io\/jocatalin\/kubernetes-bootcamp:v2/],
    [
      'set image deployments/kubernetes-bootcamp kubernetes-bootcamp=gcr.io/google-samples/kubernetes-bootcamp:v10',
      /image updated/,
    ],
    ['get deployments', /2\/2 +1 +2 /],
    ['get pods', /ImagePullBackOff|ErrImagePull/],
    // Newer kubectl versions show events only when describing a single pod.
    ['describe pods', /kubernetes-bootcamp:v10.*not found|:v10[\s\S]*Reason: +(?:ErrImagePull|ImagePullBackOff)/],
    ['rollout undo deployments/kubernetes-bootcamp', /rolled back/],
    ['get pods', /^NAME[^\n]*\n(?:[^\n]*Running[^\n]*\n){2}$/],
    ['describe pods', /Image: +docker.io\/jocatalin\/kubernetes-bootcamp:v2/],
    [
      'delete deployments/kubernetes-bootcamp services/kubernetes-bootcamp',
      /^deployment.apps "kubernetes-bootcamp" deleted[^\n]*\nservice "kubernetes-bootcamp" deleted/,
    ],
  ],
}

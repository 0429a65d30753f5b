// @module-tag slow
import { expect, it } from 'vitest'
import { recordLines } from './record-lines.ts'

const setup = ['kubectl create deployment web --image=nginx']
const SCALE = 'kubectl scale deployment web --replicas=2'

it.each([
  ['kubectl cordon worker-2', 'fails: nodes "worker-2" not found. Write node-2'],
  ['kubectl delete pod x', 'fails: pods "x" not found. To show the failure, start the line with "! "'],
  ['! kubectl get pods', 'succeeds. Remove the "! "'],
  ['! kubectl apply -f web.yaml', 'fails: the path "web.yaml" does not exist. Add it to files'],
  ['! helm install tea', 'only kubectl is supported, not helm. Write the change as a kubectl command'],
  ['etcdctl get a', 'only kubectl is supported, not etcdctl'],
  ['! kubectl apply -f https://example.com/a.yaml', "can't be simulated: not modelled: manifests from a URL"],
  ['! stop node-9', 'fails: stop takes one of controllers, scheduler, api-server, node-1, node-2'],
  ['start kube-scheduler', 'changes nothing: kube-scheduler is already on. Remove the command'],
  ['kubectl exec deploy/web -- kill 1', 'not modelled: kill in a container'],
  ['kubectl exec deploy/web -- sh -c "kill -TERM 1"', 'not modelled: kill in a container'],
])('rejects %s in every picture', async (command, message) => {
  for (const isVerbatim of [false, true])
    await expect(recordLines([command], { setup, isVerbatim })).rejects.toThrow(message)
})

it('leaves out a confirmation whose effect is in the picture, but not what the line also prints', async () => {
  const [scale, status, both, waited, create] = await recordLines(
    [
      SCALE,
      'kubectl rollout status deployment/web',
      'kubectl scale deployment web --replicas=3 && kubectl get deployments',
      'kubectl set image deployment/web nginx=nginx:1.28 && kubectl rollout status deployment/web',
      'kubectl create configmap tea',
    ],
    { setup },
  )

  expect(scale!.output).toBeUndefined()
  expect(status!.isIdle).toBe(true)
  expect(both!.output!.text).toMatch(/^NAME .*\nweb /)
  expect(waited!.output).toBeUndefined()
  expect(create!.output).toMatchObject({ text: 'configmap/tea created', isConfirmation: true })
})

it('names the refused request, its status and its user', async () => {
  const [exists, forbidden] = await recordLines([`! ${setup[0]}`, '! kubectl delete deployment web --as=ann'], {
    setup,
  })

  expect(exists!.outcome).toMatchObject({
    isFailure: true,
    request: 'create deployments/web',
    status: '409 AlreadyExists',
  })
  expect(forbidden).toMatchObject({ user: 'ann', outcome: { status: '403 Forbidden' }, output: { isError: true } })
})

it('explains a failure instead of rejecting it, if any command may fail', async () => {
  const [shown] = await recordLines(['etcdctl get a'], { allowsFailures: true })

  expect(shown!.outcome).toEqual({ isFailure: true, message: 'only kubectl is supported, not etcdctl' })
})

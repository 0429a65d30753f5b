import { describe, expect, it } from 'vitest'
import { readSchedulingInput } from '../../src/scheduler/input/scheduling-input.ts'
import { stripSchedulerInput } from '../../src/scheduler/input/strip-scheduler-prop.ts'
import { createDeployment, createPod, record } from './scheduler-manifests.ts'

const nodes = [{ name: 'a', cpu: 4, memory: '8Gi' }]
const accessModes = ['ReadWriteOnce']
const SPEC = { volumes: [{ persistentVolumeClaim: { claimName: 'private-claim' } }] }
const CLASSED = { storageClassName: 'private-class' }
const NAMED = { volumeName: 'private-volume' }
const RESERVED = { claimRef: { name: 'private-claim' } }
const SMALL = { capacity: { storage: '5G' } }

function createClaim(fields: object = {}): object {
  const spec = { accessModes, storageClassName: '', resources: { requests: { storage: '5Gi' } }, ...fields }
  return { kind: 'PersistentVolumeClaim', metadata: { name: 'private-claim' }, spec }
}

function createVolume(fields: object = {}, annotations?: object): object {
  const spec = { accessModes, capacity: { storage: '5Gi' }, ...fields }
  return { kind: 'PersistentVolume', metadata: { name: 'private-volume', annotations }, spec }
}

function createClass(fields: object = {}): object {
  const provisioner = 'kubernetes.io/no-provisioner'
  return { kind: 'StorageClass', metadata: { name: 'private-class' }, provisioner, parameters: 'private', ...fields }
}

function readOutcome(input: object): string {
  const { hasUnboundClaim, warnings } = readSchedulingInput(input)
  if (warnings.length > 0) return 'not modelled'
  return hasUnboundClaim ? 'unbound' : 'bound'
}

describe('a listed claim', () => {
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'private' }] }] } }
  const annotations = { 'volume.beta.kubernetes.io/storage-class': 'private-class', 'owner': 'private' }

  it.each([
    ['unbound', {}, []],
    ['unbound', {}, [createVolume(SMALL)]],
    ['unbound', {}, [createVolume(CLASSED)]],
    ['unbound', {}, [createVolume({ volumeMode: 'Block' })]],
    ['unbound', {}, [createVolume({ accessModes: ['ReadOnlyMany'] })]],
    ['unbound', {}, [createVolume({ claimRef: { name: 'other' } })]],
    ['unbound', {}, [createVolume({ ...RESERVED, ...SMALL })]],
    ['unbound', NAMED, [createVolume(SMALL)]],
    ['unbound', CLASSED, [createClass(), createVolume()]],
    ['bound', NAMED, [createVolume()]],
    ['bound', NAMED, [createVolume({ capacity: undefined, accessModes: undefined })]],
    ['bound', NAMED, [createVolume({ ...RESERVED, ...SMALL })]],
    ['bound', {}, [createVolume({ ...RESERVED, ...CLASSED })]],
    ['not modelled', {}, [createVolume(SMALL), createVolume({ nodeAffinity })]],
    ['not modelled', {}, [createVolume({ capacity: { storage: 'large' } })]],
    ['not modelled', { selector: { matchLabels: { private: '' } } }, [createVolume()]],
    ['not modelled', { storageClassName: undefined }, [createClass()]],
    ['not modelled', NAMED, []],
    ['not modelled', CLASSED, []],
    ['not modelled', CLASSED, [createClass(), createVolume({}, annotations)]],
    ['not modelled', CLASSED, [createClass({ provisioner: 'private' })]],
    ['not modelled', CLASSED, [createClass({ volumeBindingMode: 'WaitForFirstConsumer' })]],
  ])('is %s, whichever prop is stripped (%#)', (outcome, fields, pods) => {
    const input = { nodes, pod: [createPod('db', SPEC), createClaim(fields)], pods }
    const stripped = stripSchedulerInput(input)

    for (const props of [{}, { pod: stripped.pod }, { pods: stripped.pods }, stripped])
      expect(readOutcome({ ...input, ...props })).toBe(outcome)

    expect(stripSchedulerInput(stripped)).toEqual(stripped)
    expect(JSON.stringify(stripped)).not.toContain('private')
  })

  it('publishes no size once it is bound', () => {
    const pod = [createPod('db', SPEC), createClaim(NAMED), createVolume(RESERVED)]
    expect(JSON.stringify(stripSchedulerInput({ pod }))).not.toContain('5Gi')
  })
})

describe('an unbound claim', () => {
  it.each([
    createPod('db', { ...SPEC, priority: 9 }),
    createDeployment(1, SPEC),
    { ...createDeployment(1, SPEC), kind: 'DaemonSet' },
  ])('keeps the pod of a $kind Pending', workload => {
    const { pods, warnings } = record({ nodes, pod: [workload, createClaim()] })

    expect(pods).toMatchObject([{ nodeName: undefined, preemption: undefined, ignored: undefined }])
    expect(pods[0]!.decision.message).toContain('pod has unbound immediate PersistentVolumeClaims')
    expect(warnings).toEqual([])
  })

  it('leaves out the replicas of a listed workload', () => {
    const { pods, warnings } = record({ nodes, pods: [createDeployment(1, SPEC), createClaim()] })

    expect(pods[0]!.runningPods).toEqual([])
    expect(warnings).toEqual([expect.stringContaining('Add a volume that matches their claim')])
  })

  it('is not modelled for a pod that skips the scheduler', () => {
    const pod = [createPod('db', { ...SPEC, nodeName: 'a' }), createClaim()]
    expect(readOutcome({ nodes, pod })).toBe('not modelled')
  })
})

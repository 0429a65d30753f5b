/** An object that asks for a number of replicas. */
export interface ChainOwner {
  kind: string
  name: string
  replicas: number
}

export interface ChainPod {
  name: string
  node?: string
  /** `Ready`, or else its phase. */
  status: string
}

/** The five writes that turn a Deployment into running pods. The machines come from the frame's nodes. */
export interface WriteChainChart {
  type: 'write-chain'
  /** What this step writes. `summary` shows all five writes together. */
  stage: 'deployment' | 'replicaset' | 'pods' | 'bound' | 'ready' | 'summary'
  /** The Deployment, and its ReplicaSet once that is written. */
  owners: readonly ChainOwner[]
  /** At most three. */
  pods: readonly ChainPod[]
}

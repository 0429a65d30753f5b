/** Where a cluster's machines and pods are, so that no two share an address however many there are. */

/**
 * The nth address (from 1) of a network that begins at `start`;
 * each 256 have one for the network and one for all, which no machine gets.
 */
function hostAt([a, b, c]: readonly [number, number, number], n: number): string {
  const block = b * 256 + c + Math.floor((n - 1) / 254)
  return [a, Math.floor(block / 256), block % 256, (n - 1) % 254 + 1].join('.')
}

/** The nth machine's address: 10.0.0.11 is the first. */
export const machineAddress = (n: number): string => hostAt([10, 0, 0], 10 + n)

/** The nth address that a cloud gives to a load balancer, from those that are set aside for documentation. */
export const balancerAddress = (n: number): string => hostAt([198, 51, 100], n)

/** The addresses that the nth node has for its pods: 10.244.1.0/24 is the first node's. */
export const podRange = (n: number): string => `10.${244 + Math.floor(n / 256)}.${n % 256}.0/24`

/** The network that holds these ranges. kubeadm's usual one, 10.244.0.0/16, has room for 256 nodes. */
export const widePodNetwork = '10.244.0.0/14'

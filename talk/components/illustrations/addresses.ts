/** The addresses that the simulator gives pod B and the example's Service, and that its cloud gives the first load balancer. */
export const POD_B_IP = '10.244.2.2'
export const CLUSTER_IP = '10.96.142.207'
export const EXTERNAL_IP = '198.51.100.1'

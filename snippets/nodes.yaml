# The scheduler's nodes. "used" is what other pods already request.
- { name: node-1, cpu: 4, memory: 8Gi, used: { cpu: 2, memory: 1Gi } }
- { name: node-2, cpu: 8, memory: 16Gi, used: { cpu: 2, memory: 1Gi } }
- { name: node-3, cpu: 2, memory: 4Gi, used: { cpu: 2, memory: 1Gi } }
- { name: node-4, cpu: 4, memory: 16Gi, used: { cpu: 2, memory: 1Gi } }
- { name: gpu-1, cpu: 4, memory: 16Gi, taints: ["gpu:NoSchedule"] }

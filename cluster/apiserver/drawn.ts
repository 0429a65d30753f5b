/**
 * What upstream draws by chance, given as an input instead, so that pod fvqk5 is pod fvqk5 in every scene. Plain data;
 * whatever isn't given is drawn from the simulation's seed.
 *
 *     addApiServer(simulation, { endpoints, drawn: {
 *       names: { 'web-5cc9cc9585-': ['fvqk5', 'bhr6v', '8xgrh'] },
 *       uids: { 'pods/default/web-5cc9cc9585-fvqk5': '2f0d…', 'nodes/node-1': '77ab…' },
 *       clusterIPs: { 'default/web': '10.96.0.17' },
 *       nodePorts: { 'default/web': [30080] },
 *     } })
 */
export interface Drawn {
  /** Suffixes by `generateName`, taken in their order. */
  names?: Record<string, string[]>
  /** By `resource/namespace/name`; without the namespace where there is none. */
  uids?: Record<string, string>
  /** By `namespace/name` of the Service. */
  clusterIPs?: Record<string, string>
  /** By `namespace/name` of the Service, a port after the other. */
  nodePorts?: Record<string, number[]>
}

/** Takes what is given for a key; undefined: nothing is left, draw. Lists get shorter in place. */
export function take(drawn: Drawn, kind: keyof Drawn, key: string): string | undefined {
  const given = drawn[kind]?.[key]
  const value = Array.isArray(given) ? given.shift() : given
  return value === undefined ? undefined : String(value)
}

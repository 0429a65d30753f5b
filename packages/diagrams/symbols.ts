/** The symbol and colour of each Kubernetes component. It imports nothing. */
export type { ActorName, SymbolName } from './src/symbols.ts'
export { getSymbolColour, isActor, symbols } from './src/symbols.ts'

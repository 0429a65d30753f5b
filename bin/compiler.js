// Entry point of the compiler worker that `podium present` starts.
import { enableCompileCache, load } from './load.js'

enableCompileCache()
void load('packages/cli/src/build/deck/compiler-worker.ts')

// Entry point of the compiler worker that `podium present` starts.
import { enableCompileCache, load } from './load.js'

enableCompileCache()
void load('src/build/deck/compiler-worker.ts')

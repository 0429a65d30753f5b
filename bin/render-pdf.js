// Entry point of the process that draws a PDF figure.
import { enableCompileCache, load } from './load.js'

enableCompileCache()
void load('packages/cli/src/deck/pdf-figure-process.ts')

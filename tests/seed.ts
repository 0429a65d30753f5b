import process from 'node:process'
import fc from 'fast-check'

// `npm test` gives the same verdict each time. The long run draws new cases; FC_SEED repeats those of a failure.
const { FC_RUNS, FC_SEED } = process.env
if (FC_SEED !== undefined || FC_RUNS === undefined)
  fc.configureGlobal({ seed: Number(FC_SEED ?? 1) })

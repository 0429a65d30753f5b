import process from 'node:process'

/** True in `npm run test:full`, where tests also do what only repeats: another language, another window. */
export const isLongRun: boolean = process.env.FC_RUNS !== undefined

// Every entry point imports this first. It must run on any Node, so keep its syntax plain.
import process from 'node:process'

const REQUIRED_MAJOR = 26

if (Number.parseInt(process.versions.node) < REQUIRED_MAJOR) {
  console.error(
    `error: Podium needs Node ${REQUIRED_MAJOR} or later, and this is Node ${process.versions.node}. ` +
      `Install Node ${REQUIRED_MAJOR} from https://nodejs.org`,
  )
  process.exit(1)
}

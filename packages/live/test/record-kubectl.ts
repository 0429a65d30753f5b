/**
 * Records the output of a real kubectl: `KUBECTL=/path/to/kubectl node packages/live/test/record-kubectl.ts`
 * The built-in kubectl is compared with this recording. Run it again after changing the session.
 */
import { writeFileSync } from 'node:fs'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { hasKubectl, runSessionWithKubectl } from './real-kubectl.ts'

const file = fileURLToPath(new URL('../../../tests/fixtures/kubectl/session.json', import.meta.url))
if (!hasKubectl) process.exit(1)
const outputs = await runSessionWithKubectl()
writeFileSync(file, `${JSON.stringify(outputs, null, 1)}\n`)
console.log(`${outputs.length} commands: ${file}`)

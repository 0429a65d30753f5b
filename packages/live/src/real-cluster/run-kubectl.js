// Runs kubectl until standard input closes. Otherwise kubectl proxy would outlive a killed parent and keep its port
// open.
import { spawn } from 'node:child_process'
import process from 'node:process'

const kubectl = spawn('kubectl', process.argv.slice(2), { stdio: ['ignore', 'inherit', 'inherit'] })
const stop = () => kubectl.kill()
kubectl.on('error', ({ code }) => process.exit(code === 'ENOENT' ? 127 : 126))
kubectl.on('exit', code => process.exit(code ?? 0))
process.stdin.on('end', stop).on('error', stop).resume()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, stop)

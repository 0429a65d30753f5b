// Exits when the parent process is gone. A killed parent can't stop its children.
import process from 'node:process'

// The parent may have gone while this process was starting.
if (process.connected === false) process.exit(1)

if (process.channel) {
  process.on('disconnect', () => process.exit(1))
  process.channel.unref()
}

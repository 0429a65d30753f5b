import type { RunningChapter } from '#scenes/chapter'
import { Buffer } from 'node:buffer'
import { gunzipSync } from 'node:zlib'
import { deserializeSimulation } from '#cluster/checkpoint'
import { createRun, performAction } from '../cluster-run.ts'
import { createLink } from '../create-link.ts'
import { createViewState } from '../view-state.ts'

/** Returns a cluster link for each click, with the block's files. A cluster that is too large for a link gets null. */
export async function createStepLinks({ chapter, clusters }: RunningChapter): Promise<(string | null)[]> {
  const links: (string | null)[] = []
  for (const [index, frame] of chapter.frames.entries()) {
    const cluster = deserializeSimulation(gunzipSync(Buffer.from(clusters[index]!, 'base64')).toString())
    const { visibleIds, actors } = createViewState(cluster, frame)
    const run = createRun(`${chapter.name}/${index}`, cluster)
    if (frame.terminal) performAction(run, { does: { terminal: JSON.parse(frame.terminal) } })
    links.push((await createLink(run, { cards: [...visibleIds], actors: [...actors] })) ?? null)
  }
  return links
}

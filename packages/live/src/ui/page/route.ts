import { DEFAULT_CHECKPOINT, listStepCandidates } from '#scenes/slide'

/** What the cluster page shows. `practice` is `task/ID` for one exercise, or `tasks` or `sheet` for all of them. */
export interface PageRoute {
  practice?: string
  /** A scene step. */
  beginning: string
  /** A cluster link, or an empty string. */
  link: string
}

/** Percent-decodes text, and returns malformed input unchanged. This layer may not import the compiler's helper. */
function decodeUrl(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch (error) {
    if (!(error instanceof URIError)) throw error
    return text
  }
}

/**
 * A scene step such as `#node-lost/3` opens its cluster. Any other hash is a link (`packages/live/src/create-link.ts`), which
 * never contains a slash.
 */
export async function resolveRoute(hash: string): Promise<PageRoute> {
  const text = hash.replace(/^#/, '')
  const practice = /^(?:task\/(.+)|tasks|sheet)$/.exec(text)
  if (practice)
    return {
      beginning: DEFAULT_CHECKPOINT,
      link: '',
      practice: practice[1] === undefined ? text : `task/${decodeUrl(practice[1])}`,
    }
  if (/^[a-z-]+\/\d+$/.test(text)) {
    for (const step of listStepCandidates(text)) {
      // If the scene can't be loaded, the cluster view tries again and shows the error.
      if (await hasCluster(step).catch(() => true)) return { beginning: step, link: '' }
    }
  }
  return { beginning: DEFAULT_CHECKPOINT, link: text }
}

async function hasCluster(name: string): Promise<boolean> {
  const [scene = '', step = ''] = name.split('/')
  const { scenes } = await import('virtual:podium/running')
  return Object.hasOwn(scenes, scene) && Object.hasOwn((await scenes[scene]!()).clusters, step)
}

/** A `.mov` has the structure of an MP4 file, so browsers play it if they know its codecs. */
import { readLatin1 } from './bytes.ts'
import { findBox, readBoxes } from './iso-boxes.ts'

/** By the type of a track's sample description. */
const RE_PLAYABLE_VIDEO = /^(?:avc[13]|vp09|av01)$/
const RE_PLAYABLE_SOUND = /^(?:mp4a|\.mp3|Opus|fLaC)$/
const CODEC_NAMES: [RegExp, string][] = [
  [/^(?:hvc1|hev1|dvh[1e])$/, 'HEVC'],
  [/^ap(?:c[hnos]|4[hx])$/, 'ProRes'],
  [/^(?:jpeg|mjp[ab])$/, 'Motion JPEG'],
  [/^(?:lpcm|raw |sowt|twos|in\d\d|fl\d\d)$/, 'PCM'],
]

function listCodecs(bytes: Uint8Array, handlerType: string): string[] {
  const moov = readBoxes(bytes, 0, bytes.length).find(({ type }) => type === 'moov')

  return (moov ? readBoxes(bytes, moov.body, moov.end) : []).flatMap(track => {
    const handler = track.type === 'trak' ? findBox(bytes, track, 'mdia', 'hdlr') : undefined
    if (!handler || readLatin1(bytes, handler.body + 8, 4) !== handlerType) return []

    const descriptions = findBox(bytes, track, 'mdia', 'minf', 'stbl', 'stsd')
    return descriptions ? readLatin1(bytes, descriptions.body + 12, 4) : []
  })
}

/** A browser chooses among several tracks, such as a phone's stereo and spatial sound. */
function nameUnplayableCodec(codecs: string[], playable: RegExp): string | undefined {
  const [first] = codecs
  if (first === undefined || codecs.some(codec => playable.test(codec))) return undefined
  return CODEC_NAMES.find(([pattern]) => pattern.test(first))?.[1] ?? `"${first.replaceAll(/\W/g, '')}"`
}

/** Returns why a `.mov` can't be shown, or why it may be silent. */
export function checkQuickTime(bytes: Uint8Array): { problem?: string; warning?: string } {
  const videoCodecs = listCodecs(bytes, 'vide')
  if (videoCodecs.length === 0) return { problem: 'is not a valid video. Export it again as MP4' }

  const video = nameUnplayableCodec(videoCodecs, RE_PLAYABLE_VIDEO)
  if (video) return { problem: `uses the codec ${video}, which many browsers can't play. Convert it to H.264` }

  const sound = nameUnplayableCodec(listCodecs(bytes, 'soun'), RE_PLAYABLE_SOUND)
  return { warning: sound && `has sound in the codec ${sound}, which some browsers can't play. Convert it to AAC` }
}

/** Not every server and browser knows the type of a `.mov`. */
export function getPublishedExtension(extension: string): string {
  return extension === '.mov' ? '.mp4' : extension
}

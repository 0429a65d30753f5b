/** Whether a file name or URL has the extension of an audio format that browsers play. */
export const isAudioFile = (name: string): boolean => /\.(?:mp3|m4a|ogg|wav)$/i.test(name)

/** Whether it is audio or video. Both play in a `<video>` element, so window sync and exports treat them alike. */
export const isMediaFile = (name: string): boolean => isAudioFile(name) || /\.(?:mp4|m4v|mov|webm|ogv)$/i.test(name)

/** Like `isMediaFile`, but ignores a query and a fragment. */
export const isMediaUrl = (url: string): boolean => isMediaFile(url.replace(/[?#].*/s, ''))

/** Audio gets a control bar. A video's size isn't read: it keeps its aspect ratio inside a 16:9 frame. */
export function getPlayerSize(name: string): { width: number; height: number } {
  return isAudioFile(name) ? { width: 640, height: 54 } : { width: 1280, height: 720 }
}

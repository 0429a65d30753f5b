import type { PlayedScene } from '../scenes.ts'
import type { Drawing } from './draw/drawing.ts'
import type { PlayerWords } from './playerWords.ts'
import { markRaw } from 'vue'
import BoardPlayer from './BoardPlayer.vue'
import BoardStory from './BoardStory.vue'
import { size } from './draw/size.ts'

/** A scene on the board, drawn when the deck was built. */
export function played(
  drawings: readonly Drawing[],
  words: PlayerWords,
  running: readonly (string | null)[] = [],
): PlayedScene {
  return {
    count: drawings.length,
    size,
    player: markRaw(BoardPlayer),
    story: markRaw(BoardStory),
    onPaper: drawings.filter(({ onPaper }) => onPaper).map(({ index }) => index),
    running,
    props: { drawings, words, running },
  }
}

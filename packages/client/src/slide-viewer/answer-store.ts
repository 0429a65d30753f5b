import { reactive } from 'vue'

/** A reader's answer to a question slide. */
export interface ReaderChoice {
  choices: readonly string[]
  chosen: number
}

/** By the question's slide number. The next slide shows the answer and whether it was correct. */
export const readerAnswers = reactive(new Map<number, ReaderChoice>())

/** The text of the correct choice by slide number, as determined by the question's scene. */
export const correctAnswers = reactive(new Map<number, string>())

/** A number would blend with a numeric answer, and a capital with the name of a pod. */
export const getChoiceLetter = (index: number): string => String.fromCharCode(97 + (index % 26))

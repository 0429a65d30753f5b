import type { Block, TextBlock } from './types.ts'

export const getBlockText = ({ lines }: TextBlock): string => lines.map(line => line.text).join(' ')

export const isText = (block: Block | undefined): block is TextBlock => block?.type === 'text'

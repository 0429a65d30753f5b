import { Buffer } from 'node:buffer'

/** Counting bytes gives other scripts the higher rate that tokenizers have for them. */
const BYTES_PER_TOKEN = 3.5
/** A talk of ten minutes, of about 30 kB. The coordinates of its drawings take many tokens. */
const ANSWER_TOKENS = 15_000

function estimateTokens(text: string): number {
  return Buffer.byteLength(text) / BYTES_PER_TOKEN
}

function formatTokens(tokens: number): string {
  return (Math.ceil(tokens / 1000) * 1000).toLocaleString('en')
}

/** Some servers silently cut a prompt that exceeds their context. A repair needs the most: the outline, and an answer. */
export function describePromptSize(prompt: string, outline = '', hasImages = false): string {
  const context = estimateTokens(prompt) + Math.max(estimateTokens(outline), ANSWER_TOKENS) + ANSWER_TOKENS
  const size = `The prompt has about ${formatTokens(estimateTokens(prompt + outline))} tokens`
  return `${size}. The model needs a context of about ${formatTokens(context)}${hasImages ? ', plus its images' : ''}`
}

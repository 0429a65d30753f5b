import type { CropSource } from '#formats/images'
import { Buffer } from 'node:buffer'
import { spawnSync } from 'node:child_process'
import process from 'node:process'
import { hashContent, pruneCache, readCache, touchCache, writeCache } from '#base/cache'
import { resolveProjectPath } from '#base/paths'

/** In px: twice the width of a slide. */
export const LONGEST_SIDE = 1960
export const NO_CANVAS_STATUS = 3

const FOLDER = 'pdf-figures'
const TIMEOUT_MS = 60_000
const MAX_PNG_BYTES = 64e6
const FIX = 'Save the figure as PNG or SVG'
const CACHE_INPUT = `width, then ${LONGEST_SIDE} px`

function parseOutput(output: Buffer): CropSource {
  const lineEnd = output.indexOf('\n')
  return { bytes: output.subarray(lineEnd + 1), pageWidth: Number(output.toString('latin1', 0, lineEnd)) }
}

/** Draws a PDF's first page as a PNG. Lookups are synchronous and pdf.js isn't, so it runs in another process. */
export function renderPdfFigure(pdf: Uint8Array): CropSource | { problem: string } {
  const key = `${FOLDER}/${hashContent(pdf)}.json`
  const cached = readCache<string>(key, CACHE_INPUT)
  if (cached) {
    touchCache(key)
    return parseOutput(Buffer.from(cached, 'base64'))
  }

  const { status, stdout, error } = spawnSync(process.execPath, [resolveProjectPath('bin/render-pdf.js')], {
    input: pdf,
    timeout: TIMEOUT_MS,
    maxBuffer: MAX_PNG_BYTES,
    windowsHide: true,
  })
  if (status === NO_CANVAS_STATUS)
    return { problem: `is a PDF, which needs the optional dependency @napi-rs/canvas. ${FIX}, or install that` }
  if (error && 'code' in error && error.code === 'ETIMEDOUT') return { problem: `takes too long to draw. ${FIX}` }
  if (status !== 0) return { problem: `is a damaged PDF, or has a password. ${FIX}` }

  pruneCache(FOLDER)
  writeCache(key, CACHE_INPUT, stdout.toString('base64'))
  return parseOutput(stdout)
}

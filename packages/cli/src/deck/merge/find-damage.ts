import type { SlideVersions } from './match-slides.ts'
import { parseSync } from '@slidev/parser'
import { parseDocument, visit } from 'yaml'
import { readChecksumBlock } from '../../slidev/checksum-block.ts'
import { getSlideId } from './merge-base.ts'

export interface Damage {
  /** 1-based. */
  line: number
  message: string
}

const RE_FENCE = /^(`{3,})[^`\n]*\n[\s\S]*?^\1/gm
const RE_COMMENT = /<!--[\s\S]*?-->/g
const RE_CONFLICT_MARKER = /^<{7} /
const RE_ALIAS_LINE = /^\s*routeAlias: ["']?([^\s"']+)/

const UNRESOLVED_CONFLICT =
  'this Git conflict is unresolved. Keep one side, and for the checksums keep your own: the first in a merge, the second in a rebase'
const UNREAD_FRONT_MATTER =
  'this front matter is read as text. Close the code block above it, or put "---" directly before its first key. If a formatter changed the file, undo that'
const UNRESOLVED_ALIAS = 'YAML reads a value that starts with "*" as an alias. Put quotes around the value'
const RESTORE_CHECKSUMS =
  'Hiding needs them. Restore them with Undo or from Git, or run "npm run deck", which keeps your edits only in a backup'

/** Keeps the line numbers. */
function splitWithout(deck: string, pattern: RegExp): string[] {
  return deck.replace(pattern, text => text.replace(/.+/g, '')).split('\n')
}

function findConflict(deck: string): Damage | undefined {
  const index = splitWithout(deck, RE_FENCE).findIndex(text => RE_CONFLICT_MARKER.test(text))
  return index < 0 ? undefined : { line: index + 1, message: UNRESOLVED_CONFLICT }
}

/** Finds nothing in a deck of an earlier release, which ends without checksums. */
export function findChecksumDamage(deck: string): Damage | undefined {
  const block = readChecksumBlock(deck)
  if (!block || block.entries) return undefined

  const line = block.line ?? deck.trimEnd().split('\n').length
  const state = block.line ? 'these checksums are damaged' : 'the checksums at the end of this file are missing'
  return findConflict(deck) ?? { line, message: `${state}. ${RESTORE_CHECKSUMS}` }
}

/** Finds an accident that a merge would mistake for an edit, or for removed slides. */
export function findDamage(deck: string, slides: SlideVersions[]): Damage | undefined {
  const conflict = findConflict(deck)
  if (conflict) return conflict

  const missingIds = new Set(slides.filter(({ base }) => base).map(({ id }) => id))
  for (const { edited } of slides) {
    // Invalid YAML can hide a route alias too, and has its own message.
    if (edited?.hasInvalidYaml) return undefined
    if (edited) missingIds.delete(getSlideId(edited))
  }

  // A slide that is commented out was removed on purpose.
  const unread = splitWithout(deck, RE_COMMENT).findIndex(text => {
    const alias = RE_ALIAS_LINE.exec(text)?.[1]
    return alias !== undefined && missingIds.has(getSlideId({ alias }))
  })
  return unread >= 0 ? { line: unread + 1, message: UNREAD_FRONT_MATTER } : undefined
}

/** Finds a value such as `**Bold** text`. Slidev's parser throws on it, without a line. */
export function findUnresolvedAlias(deck: string): Damage | undefined {
  const lines: number[] = []
  for (const { start, raw, frontmatterRaw = '' } of parseSync(deck, 'slides.md', { noParseYAML: true }).slides) {
    const document = parseDocument(frontmatterRaw)
    visit(document, {
      Alias(_, alias) {
        const offset = raw.indexOf(frontmatterRaw) + alias.range![0]
        if (!alias.resolve(document)) lines.push(start + raw.slice(0, offset).split('\n').length)
      },
    })
  }
  return lines.length > 0 ? { line: lines[0]!, message: UNRESOLVED_ALIAS } : undefined
}

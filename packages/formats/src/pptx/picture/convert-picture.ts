/** Turns what a picture paints into PowerPoint's shapes, arrows and text. */
import type { GroupShape, ImageShape, Picture, PicturePart, Shape, TextPart, VectorShape } from '../types.ts'
import type { PictureShape } from './attach-labels.ts'
import type { ParsedPath } from './join-arrowhead.ts'
import { uniteBoxes } from '../boxes.ts'
import { attachLabels } from './attach-labels.ts'
import { joinArrowhead } from './join-arrowhead.ts'
import { parsePath, readGeometry } from './read-geometry.ts'

type GroupMember = VectorShape | ImageShape | GroupShape

function parseParts(parts: PicturePart[]): (ParsedPath | TextPart | ImageShape)[] {
  const parsed: (ParsedPath | TextPart | ImageShape)[] = []
  for (const part of parts) {
    if (part.type !== 'path') {
      parsed.push(part)
      continue
    }

    const path = { ...part, subpaths: parsePath(part) }
    if (path.subpaths.length === 0) continue

    const previous = parsed.at(-1)
    const arrow = previous?.type === 'path' ? joinArrowhead(previous, path) : undefined
    if (arrow) parsed.pop()
    parsed.push(arrow ?? path)
  }
  return parsed
}

function toVector(path: ParsedPath): PictureShape {
  const { subpaths, fill, stroke, click, icon } = path
  return { type: 'vector', ...readGeometry(subpaths, path), fill, stroke, click, icon }
}

/** Groups only neighbours, which keeps the painting order. A shape without a key stays alone. */
function groupNeighbours<Member extends GroupMember>(
  shapes: Member[],
  name: string,
  getKey: (shape: Member) => string | undefined,
): GroupMember[] {
  const runs: Member[][] = []
  for (const shape of shapes) {
    const run = runs.at(-1)
    if (run && getKey(shape) !== undefined && getKey(shape) === getKey(run[0]!)) run.push(shape)
    else runs.push([shape])
  }

  return runs.map(children => {
    const box = uniteBoxes(children.map(child => child.box))
    return children.length > 1 ? { type: 'group', name, box, children, click: children[0]!.click } : children[0]!
  })
}

export function convertPicture({ parts, alt }: Picture): Shape[] {
  const shapes = attachLabels(parseParts(parts).map(part => (part.type === 'path' ? toVector(part) : part)))
  if (alt === undefined) return shapes.map(shape => ({ ...shape, isDecoration: true }))

  // Only a shape outside every group can be animated, so each click has groups of its own.
  const withIcons = groupNeighbours(shapes, 'Icon', ({ icon, click }) => (icon ? `${icon} ${click}` : undefined))
  const groups = groupNeighbours(withIcons, 'Picture', ({ click }) => String(click))
  return groups.map((group, index) => (index === 0 ? { ...group, alt } : group))
}

import type { FrameContent, Message, SceneFrame } from '../frames/frame.ts'
import type { ActorPiece, Piece, PieceMessage } from './legacy-pieces.ts'
/** Scenes written for fae557f describe a frame as `pieces`. This converts them to a cluster view or to panels. */
import type { Panel } from './legacy-views.ts'
import { SceneInputError } from '../frames/scene.ts'
import { convertPieceToPanel } from './convert-piece-to-panel.ts'

interface PieceFrame extends Pick<SceneFrame, 'index' | 'time' | 'caption'> {
  pieces: readonly Piece[]
  messages?: readonly PieceMessage[]
  /** How many messages the script left out. */
  unshown?: number
}

const MESSAGE_KINDS = { request: 'asks', response: 'answers', event: 'delivers' } as const

/** The cluster view draws the API server, but arrows can only end at a card on it. */
const API_CARD = { id: 'API/server', kind: 'API', name: 'server' }

function hasPieces(frame: SceneFrame | PieceFrame): frame is PieceFrame {
  return 'pieces' in frame
}

const isActor = (piece: Piece): piece is ActorPiece => piece.kind === 'actor'

/** The cluster view has one badge for each component, and no tables or lists. */
function fitsClusterView({ pieces }: PieceFrame): boolean {
  return new Set(pieces.filter(isActor).map(({ actor }) => actor)).size === pieces.length
}

function convertMessages(
  { pieces, messages = [] }: PieceFrame,
  getId: (piece: Piece, id: string) => string,
): Message[] {
  const convertId = (id: string) => {
    const piece = pieces.find(piece => piece.id === id) ?? pieces.find(piece => id.startsWith(`${piece.id}/`))
    if (!piece) throw new SceneInputError(`a message refers to "${id}", which is not among the frame's pieces`)
    return getId(piece, id)
  }
  return messages.map(({ from, to, label, kind, ...rest }) => ({
    ...rest,
    kind: MESSAGE_KINDS[kind],
    from: convertId(from),
    to: convertId(to),
    word: label,
  }))
}

function convertToClusterView(frame: PieceFrame): FrameContent {
  const actors = frame.pieces.filter(isActor)
  const apiServer = actors.find(({ actor }) => actor === 'kube-apiserver')
  return {
    cards: [{ ...API_CARD, ...(apiServer?.role && { field: apiServer.role }) }],
    actors: actors
      .filter(piece => piece !== apiServer)
      .map(({ actor, role, mark }) => ({
        id: actor,
        ...(role && { label: role }),
        ...(mark === 'stopped' && { state: 'stopped' as const }),
      })),
    messages: convertMessages(frame, piece => (piece === apiServer ? API_CARD.id : piece.actor!)),
  }
}

/** Marks the cells whose content differs from the previous frame's. */
function markChanges(panel: Panel, before: Panel | undefined): Panel {
  if (!before) return panel
  const serialize = ({ id, text, under, mark }: Panel['cells'][number]) => JSON.stringify([id, text, under, mark])
  const known = new Set(before.cells.map(serialize))
  return {
    ...panel,
    cells: panel.cells.map(cell => (known.has(serialize(cell)) ? cell : { ...cell, isChanged: true })),
  }
}

function convertToPanels(frame: PieceFrame, previous: PieceFrame | undefined): FrameContent {
  const before = new Map(previous?.pieces.map(piece => [piece.id, convertPieceToPanel(piece)]))
  const panels = frame.pieces.map(piece => markChanges(convertPieceToPanel(piece), before.get(piece.id)))
  return { chart: { type: 'panels', panels }, messages: convertMessages(frame, (_, id) => id) }
}

/**
 * Converts all frames of a scene to the same kind of view. Frames without pieces are returned unchanged.
 * @throws SceneInputError for an unknown kind of piece, or a message to a missing one
 */
export function convertLegacyFrames(frames: readonly (SceneFrame | PieceFrame)[]): SceneFrame[] {
  const legacyFrames = frames.filter(hasPieces)
  const isClusterView = legacyFrames.every(fitsClusterView)
  return frames.map(frame => {
    if (!hasPieces(frame)) return frame
    const { pieces: _, messages: __, unshown: ___, ...step } = frame
    const previous = legacyFrames[legacyFrames.indexOf(frame) - 1]
    const content = isClusterView ? convertToClusterView(frame) : convertToPanels(frame, previous)
    // Frames are plain JSON, which has no undefined values.
    return { ...step, ...JSON.parse(JSON.stringify(content)) }
  })
}

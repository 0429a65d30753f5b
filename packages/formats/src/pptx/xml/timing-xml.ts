/** Serializes entrance animations and the playback of videos. Nothing exits, because a static view would show every state at once. */
import type { Playback, Shape } from '../types.ts'

interface Entrance {
  shapeId: number
  click: number
  /** The index of the one paragraph that enters. */
  paragraph?: number
  /** PowerPoint lists the animated shapes that can hold text. */
  hasTextBody: boolean
}

const MAIN_SEQUENCE_ID = 2
const AT_ONCE = '<p:cond delay="0"/>'
const ON_CLICK = '<p:cond delay="indefinite"/>'
const ON_OPEN = `${ON_CLICK}<p:cond evt="onBegin" delay="0"><p:tn val="${MAIN_SEQUENCE_ID}"/></p:cond>`

function listEntrances(shape: Shape, shapeId: number): Entrance[] {
  if (shape.type !== 'text') {
    const hasTextBody = shape.type === 'link' || (shape.type === 'vector' && shape.geometry.type !== 'line')
    return shape.click ? [{ shapeId, click: shape.click, hasTextBody }] : []
  }

  const clicks = shape.paragraphs.map(({ click }) => click)
  if (clicks[0] && new Set(clicks).size === 1) return [{ shapeId, click: clicks[0], hasTextBody: true }]
  return clicks.flatMap((click, paragraph) => (click ? { shapeId, click, paragraph, hasTextBody: true } : []))
}

function renderNode(id: number, attributes: string, conditions: string, children: string): string {
  return (
    `<p:par><p:cTn id="${id}" fill="hold"${attributes}><p:stCondLst>${conditions}</p:stCondLst>` +
    `<p:childTnLst>${children}</p:childTnLst></p:cTn></p:par>`
  )
}

/** Renders PowerPoint's "Appear". */
function renderEffect({ shapeId, paragraph, hasTextBody }: Entrance, waits: boolean, createId: () => number): string {
  const attributes =
    ` presetID="1" presetClass="entr" presetSubtype="0"${hasTextBody ? ' grpId="0"' : ''}` +
    ` nodeType="${waits ? 'clickEffect' : 'withEffect'}"`
  const range = paragraph === undefined ? '' : `<p:txEl><p:pRg st="${paragraph}" end="${paragraph}"/></p:txEl>`

  return renderNode(
    createId(),
    attributes,
    AT_ONCE,
    `<p:set><p:cBhvr><p:cTn id="${createId()}" dur="1" fill="hold"><p:stCondLst>${AT_ONCE}</p:stCondLst></p:cTn>` +
      `<p:tgtEl><p:spTgt spid="${shapeId}">${range}</p:spTgt></p:tgtEl><p:attrNameLst>` +
      '<p:attrName>style.visibility</p:attrName></p:attrNameLst></p:cBhvr><p:to><p:strVal val="visible"/></p:to></p:set>',
  )
}

function renderBuildList(entrances: Entrance[]): string {
  const builds = entrances
    .filter(({ hasTextBody }) => hasTextBody)
    .map(({ shapeId, paragraph }) => {
      const mode = paragraph === undefined ? 'animBg="1"' : 'uiExpand="1" build="p"'
      return `<p:bldP spid="${shapeId}" grpId="0" ${mode}/>`
    })
  return builds.length > 0 ? `<p:bldLst>${[...new Set(builds)].join('')}</p:bldLst>` : ''
}

function renderTrigger(list: string, event: string, target = '<p:sldTgt/>'): string {
  return `<p:${list}><p:cond evt="${event}" delay="0"><p:tgtEl>${target}</p:tgtEl></p:cond></p:${list}>`
}

/** The opening click plays as the slide opens. */
function renderMainSequence(entrances: Entrance[], openingClick: number | undefined, createId: () => number): string {
  const clicks = [...new Set(entrances.map(({ click }) => click))].sort((a, b) => a - b)
  const steps = clicks.map(click => {
    const waits = click !== openingClick
    const stepId = createId()
    const groupId = createId()
    const effects = entrances
      .filter(entrance => entrance.click === click)
      .map((entrance, index) => renderEffect(entrance, waits && index === 0, createId))
    return renderNode(stepId, '', waits ? ON_CLICK : ON_OPEN, renderNode(groupId, '', AT_ONCE, effects.join('')))
  })

  return (
    `<p:seq concurrent="1" nextAc="seek"><p:cTn id="${MAIN_SEQUENCE_ID}" dur="indefinite" nodeType="mainSeq">` +
    `<p:childTnLst>${steps.join('')}</p:childTnLst></p:cTn>` +
    `${renderTrigger('prevCondLst', 'onPrev')}${renderTrigger('nextCondLst', 'onNext')}</p:seq>`
  )
}

/** A click on the video plays or pauses it, and doesn't advance the slide. */
function renderPlayToggle(target: string, createId: () => number): string {
  const sequenceId = createId()
  const stepId = createId()
  const groupId = createId()
  const effect = renderNode(
    createId(),
    ' presetID="2" presetClass="mediacall" presetSubtype="0" nodeType="clickEffect"',
    AT_ONCE,
    `<p:cmd type="call" cmd="togglePause"><p:cBhvr><p:cTn id="${createId()}" dur="1" fill="hold"/>` +
      `<p:tgtEl>${target}</p:tgtEl></p:cBhvr></p:cmd>`,
  )

  return (
    `<p:seq concurrent="1" nextAc="seek"><p:cTn id="${sequenceId}" restart="whenNotActive" fill="hold" ` +
    `evtFilter="cancelBubble" nodeType="interactiveSeq">${renderTrigger('stCondLst', 'onClick', target)}` +
    '<p:endSync evt="end" delay="0"><p:rtn val="all"/></p:endSync>' +
    `<p:childTnLst>${renderNode(stepId, '', AT_ONCE, renderNode(groupId, '', AT_ONCE, effect))}</p:childTnLst></p:cTn>` +
    `${renderTrigger('nextCondLst', 'onClick', target)}</p:seq>`
  )
}

/** Without a `p:video` node, PowerPoint shows no controls. */
function renderPlayback({ loops, isMuted }: Playback, shapeId: number, createId: () => number): string {
  const target = `<p:spTgt spid="${shapeId}"/>`
  return (
    `${renderPlayToggle(target, createId)}<p:video><p:cMediaNode vol="80000"${isMuted ? ' mute="1"' : ''}>` +
    `<p:cTn id="${createId()}"${loops ? ' repeatCount="indefinite"' : ''} fill="hold" display="0">` +
    `<p:stCondLst>${ON_CLICK}</p:stCondLst></p:cTn><p:tgtEl>${target}</p:tgtEl></p:cMediaNode></p:video>`
  )
}

export function renderTiming(shapes: { shape: Shape; id: number }[], openingClick?: number): string {
  let lastId = MAIN_SEQUENCE_ID
  const createId = () => ++lastId

  const entrances = shapes.flatMap(({ shape, id }) => listEntrances(shape, id))
  const nodes = entrances.length > 0 ? [renderMainSequence(entrances, openingClick, createId)] : []
  for (const { shape, id } of shapes)
    if (shape.type === 'image' && shape.video) nodes.push(renderPlayback(shape.video, id, createId))
  if (nodes.length === 0) return ''

  return (
    '<p:timing><p:tnLst><p:par><p:cTn id="1" dur="indefinite" restart="never" nodeType="tmRoot">' +
    `<p:childTnLst>${nodes.join('')}</p:childTnLst></p:cTn></p:par></p:tnLst>${renderBuildList(entrances)}</p:timing>`
  )
}

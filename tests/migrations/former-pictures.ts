import { FORMER_SLIDES } from '../../packages/kubernetes/src/compat/talk/former-slides.ts'

/** By release, the pictures that its sections have since lost. */
export function listFormerPictures(release: '0.12.0' | '0.13.0') {
  return [...FORMER_SLIDES].flatMap(([id, { currentId, pictures }]) => {
    const picture = release === '0.12.0' ? pictures[0] : pictures.find(({ id }) => /^(?:Diagram\/|ExamPaths)/.test(id))
    return picture ? [{ id, currentId, picture, release }] : []
  })
}

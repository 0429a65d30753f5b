import type { DrawingAccess, ImageLookup, PartAdapter, PartLookup } from '../../model/image-lookup.ts'
import { getDrawingKey } from '../../model/drawing-location.ts'
import { createPhotoLookup } from './photo-lookup.ts'

/** What an article makes public, and so what a drawing may show. */
export interface DrawingScope {
  /** The public still images, as the article spells them, with their crops. */
  photoPaths: string[]
  /** The URLs of all drawings in the source, private text included. Never print them. */
  namedDrawings: string[]
  /** The URLs of the drawings that the public text shows. */
  shownDrawings: string[]
}

/** It doesn't quote the name, which may be private too. */
const PRIVATE_DRAWING = {
  problem: "can't use a drawing that only hidden text or notes show. Move the part to another drawing",
}

/** Adds an adapter that runs closer to the files than the earlier ones. */
export function addPartAdapter(access: DrawingAccess | undefined, adapt: PartAdapter): DrawingAccess {
  return { ...access, adaptParts: findPart => access?.adaptParts?.(adapt(findPart)) ?? adapt(findPart) }
}

/** Compares what the URLs resolve to, because a file's path has many spellings. */
function hidePrivateDrawings(findPart: PartLookup, { namedDrawings, shownDrawings }: DrawingScope): PartLookup {
  const resolveKeys = (urls: string[]) =>
    new Set(urls.map(url => findPart(url)).flatMap(found => (found && 'source' in found ? getDrawingKey(found) : [])))
  let keys: Record<'named' | 'shown', Set<string>> | undefined

  return url => {
    const found = findPart(url)
    if (!found || 'problem' in found || found.isShown) return found

    keys ??= { named: resolveKeys(namedDrawings), shown: resolveKeys(shownDrawings) }
    if (keys.shown.has(getDrawingKey(found))) return { ...found, isShown: true }
    return keys.named.has(getDrawingKey(found)) ? PRIVATE_DRAWING : found
  }
}

/** Returns a lookup whose drawings can show an article's public images, and no part of its private drawings. */
export function limitDrawings(findImage: ImageLookup, scope: DrawingScope): ImageLookup {
  return (url, source, access) =>
    findImage(url, source, {
      ...addPartAdapter(access, findPart => hidePrivateDrawings(findPart, scope)),
      findPhoto: createPhotoLookup(findImage, scope.photoPaths, url),
    })
}

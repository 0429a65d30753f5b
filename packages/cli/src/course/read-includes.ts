import type { PublicIncludes } from '#compiler'
import type { CourseFile } from './course-file.ts'
import { findPublicIncludes } from '#compiler'
import { createTextLookup } from '../deck/include-lookup.ts'
import { ignoreInvalid } from './course-file.ts'

/** Returns undefined for an invalid article, which its own compilation reports. */
export function readIncludes({ article: file, path, text = '' }: CourseFile): Promise<PublicIncludes | undefined> {
  return ignoreInvalid(() => findPublicIncludes(text, { file, findText: createTextLookup(path) }))
}

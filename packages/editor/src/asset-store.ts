import type { InputFile } from './worker/types.ts'
import { getMimeType } from '#formats/files'
import { stripDataUrl, stripMediaMetadata, wrapOrientedWebp } from '#formats/images'
import { deck } from './slidev-client.ts'

const files = new Map<string, Uint8Array>()
/** The input files as `File` objects, created on first use. */
const assetsByPath = new Map<string, File>()
const objectUrls = new Map<File, string>()
const sharedAssets = new Map<string, File>()

const getFileName = (path: string) => path.split('/').at(-1)!

/**
 * Stores input files, replacing older ones with the same path.
 * @returns all stored files
 */
export function storeFiles(input: readonly InputFile[]): InputFile[] {
  for (const { path, bytes } of input) {
    const old = assetsByPath.get(path)
    URL.revokeObjectURL(old ? (objectUrls.get(old)?.split('#')[0] ?? '') : '')
    assetsByPath.delete(path)
    files.set(path, bytes)
  }
  return [...files].map(([path, bytes]) => ({ path, bytes }))
}

/** Gives the presenter window the assets of its opener. An asset's name changes with its content. */
export function addSharedAssets(assets: Readonly<Record<string, File>>): void {
  Object.entries(assets).forEach(([name, asset]) => sharedAssets.has(name) || sharedAssets.set(name, asset))
}

/** Returns an image, video or font by its name in the deck. */
export function getAsset(name: string): File | undefined {
  // The presenter window has no input files. Its opener has already stripped the metadata.
  if (sharedAssets.has(name)) return sharedAssets.get(name)
  const path = deck.value?.assets[name]
  if (path !== undefined && !assetsByPath.has(path)) {
    // Every output reads images from here. `files` keeps the originals, which are saved with the article.
    const bytes = stripMediaMetadata(files.get(path)!)
    const wrapped = wrapOrientedWebp(bytes)
    const fileName = getFileName(wrapped ? `${path}.svg` : path)
    assetsByPath.set(path, new File([(wrapped ?? bytes) as BlobPart], fileName, { type: getMimeType(fileName) }))
  }
  return assetsByPath.get(path ?? '')
}

/** Returns the URL of a deck asset, or an empty string if it is missing. */
export function resolveAssetUrl(src: string): string {
  const asset = getAsset(src)
  if (!asset) return src.startsWith('data:image/') ? stripDataUrl(src) : ''
  if (!objectUrls.has(asset)) {
    // The file name is in the fragment because style sheets recognize SVG images by their URL.
    objectUrls.set(asset, `${URL.createObjectURL(asset)}#${encodeURIComponent(asset.name)}`)
  }
  return objectUrls.get(asset)!
}

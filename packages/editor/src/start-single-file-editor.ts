/** The single-file editor, next to the editor's folder in a site. It opens from disk in Chromium, Edge and Firefox. */
export const editorFileName = 'desk.html'

/**
 * The compressed scripts that the CLI embeds in that file. The page and the compiler are unpacked at startup, the rest
 * on demand.
 */
export interface EmbeddedScripts {
  /** URL of the compiler worker. */
  compiler: string
  /** Returns the script that renders diagrams. */
  drawer: () => Promise<string>
}

declare global {
  var podiumPacked: EmbeddedScripts | undefined
}

/**
 * Starts the single-file editor. This function's source is inlined in the page, so it can't use outer scope.
 * @param unpack decompresses an embedded script
 */
export async function startSingleFileEditor(unpack: (text: string) => Promise<string>): Promise<void> {
  const readScript = (name: string) => unpack(document.getElementById(`packed-${name}`)!.textContent!)
  const [page, compiler] = await Promise.all([readScript('page'), readScript('compiler')])
  globalThis.podiumPacked = {
    compiler: URL.createObjectURL(new Blob([compiler], { type: 'text/javascript' })),
    drawer: () => readScript('drawer'),
  }
  document.body.append(Object.assign(document.createElement('script'), { type: 'module', textContent: page }))
}

/** Decodes deflated, Base64-encoded text. This function's source is also inlined in generated scripts. */
export async function unpack(text: string): Promise<string> {
  const bytes = Uint8Array.from(atob(text), char => char.charCodeAt(0))
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))
  return new Response(stream).text()
}

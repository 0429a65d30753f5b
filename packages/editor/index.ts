/** What the CLI needs to serve and build the editor. */
export type { SaveFailure } from './src/server-protocol.ts'
export { editorProtocol } from './src/server-protocol.ts'
export { editorFileName, startSingleFileEditor, unpack } from './src/start-single-file-editor.ts'

import type { ClusterClient } from './cluster-client.ts'
import type { EditorFile } from './protocol.ts'
import { computed, nextTick, shallowRef } from 'vue'

/** The file that is open in the terminal's editor, in this window or, read-only, in another one. */
export function useTerminalEditor({ ask, editor }: Pick<ClusterClient, 'ask' | 'editor'>, onClosed: () => void) {
  const mirroredFile = shallowRef<EditorFile>()
  const openFile = computed(() => editor.value ?? mirroredFile.value)

  function closeEditor(isSaved: boolean) {
    const file = editor.value
    editor.value = mirroredFile.value = undefined
    if (file) void ask('closeEditor', isSaved ? { text: file.text } : {})
    void nextTick(onClosed)
  }

  function mirrorEditor(file: EditorFile | undefined) {
    mirroredFile.value = editor.value ? undefined : file
  }

  return { openFile, closeEditor, mirrorEditor }
}

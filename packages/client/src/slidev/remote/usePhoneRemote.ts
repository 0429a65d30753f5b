import type { Ref } from 'vue'
import { useNav } from '@slidev/client'
import { computed, onUnmounted, ref } from 'vue'

const PHONE_QUERY = '(pointer: coarse) and ((max-width: 600px) or (max-height: 500px))'

/** Whether the presenter view is open on a phone. `close` shows the full view until the page is reloaded. */
export function usePhoneRemote(): { isVisible: Ref<boolean>; close: () => void } {
  const { isPresenter } = useNav()
  const query = matchMedia(PHONE_QUERY)
  const isPhone = ref(query.matches)
  const update = () => (isPhone.value = query.matches)
  query.addEventListener('change', update)
  onUnmounted(() => query.removeEventListener('change', update))
  const isClosed = ref(false)
  return {
    isVisible: computed(() => isPresenter.value && isPhone.value && !isClosed.value),
    close: () => (isClosed.value = true),
  }
}

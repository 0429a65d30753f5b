import { mount } from '@vue/test-utils'
import { expect, it, onTestFinished, vi } from 'vitest'
import RealCluster from '../../src/ui/real-cluster/RealCluster.vue'

class SilentEventSource extends EventTarget {
  close() {}
}

it("shows the scene's drawing until the cluster responds", () => {
  vi.stubGlobal('EventSource', SilentEventSource)
  const drawing = { index: 0, caption: '', altText: 'Three nodes', isPrinted: true, parts: [], lines: [] }
  const wrapper = mount(RealCluster, { props: { beginning: 'node-lost/3', language: 'en', drawing } })
  onTestFinished(() => {
    wrapper.unmount()
    vi.unstubAllGlobals()
  })

  expect(wrapper.find('.live-stage [aria-label="Three nodes"]').exists()).toBe(true)
})

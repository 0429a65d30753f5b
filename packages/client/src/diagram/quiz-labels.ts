/** Keeps either the component names or their quiz numbers, so that hidden labels aren't in the DOM. */
export function selectLabels(labels: 'names' | 'numbers', content: string): string {
  return labels === 'names'
    ? content.replace(/<g class="asked".*?<\/g><\/g>/gs, '')
    : content.replace(/<g class="named">.*?(?=<g class="asked")/gs, '').replace(/<g class="group-name.*?<\/g>/gs, '')
}

const SHAPES = {
  home: '<path d="M4 11l8-7 8 7v9h-5.5v-6h-5v6H4z"/>',
  read: '<path d="M5 6h14M5 12h14M5 18h9"/>',
  slides: '<path d="M3 5h18v12H3zM9 21h6"/>',
  exercises: '<path d="M5 7l5 5-5 5M13 18h6"/>',
  pdf: '<path d="M12 4v11M7 11l5 5 5-5M5 20h14"/>',
  search: '<circle cx="10.5" cy="10.5" r="6.5"/><path d="M15.5 15.5L20 20"/>',
  scheme: '<circle cx="12" cy="12" r="9.5"/><path d="M12 2.5a9.5 9.5 0 0 1 0 19z" fill="currentColor"/>',
  check: '<path d="M5 12.5l5 5 9-10"/>',
  offline: '<path d="M7 19h10.5a4.5 4.5 0 0 0 .6-8.96A6.2 6.2 0 0 0 6.2 9.1 5 5 0 0 0 7 19zM3 3l18 19"/>',
  arrow: '<path d="M4 12h15M13 6l6 6-6 6"/>',
}

export function renderIcon(name: keyof typeof SHAPES): string {
  return (
    '<svg class="icon" viewBox="0 0 24 24" width="18" height="18" fill="none" stroke="currentColor" stroke-width="1.8" ' +
    `stroke-linecap="round" stroke-linejoin="round" aria-hidden="true">${SHAPES[name]}</svg>`
  )
}

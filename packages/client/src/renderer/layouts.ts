import type { Component } from 'vue'

const files = import.meta.glob<Component>('../slidev/layouts/*.vue', { eager: true, import: 'default' })

/** Podium's layouts by name. */
export const layouts: Record<string, Component> = Object.fromEntries(
  Object.entries(files).map(([path, component]) => [/([\w-]+)\.vue$/.exec(path)![1]!, component]),
)

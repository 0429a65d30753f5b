/** The groups are in the order of their first items. */
export function groupBy<Item>(items: readonly Item[], getKey: (item: Item) => string): Item[][] {
  return [...Map.groupBy(items, getKey).values()]
}

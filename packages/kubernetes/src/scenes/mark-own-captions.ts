/** Captions go by position, so a watch that has the author's must know to keep its released steps. */
export function markOwnCaptions<Input>(scene: unknown, input: Input, captions: unknown): Input {
  const isOwnWatch = scene === 'etcd-watch' && Object.hasOwn(new Object(input), 'writes')
  return isOwnWatch && captions ? { ...input, hasCaptions: true } : input
}

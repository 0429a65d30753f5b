declare module '*.yaml' {
  const messages: import('./translate.ts').Messages
  export default messages
}

declare module 'virtual:scene-messages' {
  const loaders: Record<string, () => Promise<{ default: import('./translate.ts').Messages }>>
  export default loaders
}

declare module 'virtual:podium/glossary' {
  /** Definitions by language and term. */
  const glossaries: Record<string, Record<string, string>>
  export default glossaries
}

/** Relative URL of the standalone cluster page, set by the build. Undefined if the deck isn't hosted. */
const CLUSTER_PAGE_URL: string | undefined = import.meta.env.VITE_PODIUM_PLAY

export const hasClusterPage = () => CLUSTER_PAGE_URL !== undefined

/** Returns the URL that opens a link on the cluster page. */
export const getClusterPageUrl = (link: string) =>
  `${new URL(CLUSTER_PAGE_URL ?? '.', location.href).href.replace(/#.*/, '')}#${link}`

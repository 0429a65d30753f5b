/**
 * Limits on the size of Podium's output and on its requests, for the tests and the benchmarks. Each was set a tenth above
 * its measured figure, so it catches a heavy mistake but leaves room for ordinary changes. Sizes are in kB.
 */
export const BUDGETS = {
  package: 7700,
  clusterPackage: 2000,
  addonComponent: 44,
  addonSharedCode: 20,
  gzippedSimulator: 261,
  realClusterStep: 47,

  editor: 23_000,
  articleSite: 1453,
  proseSite: 1860,
  exampleSite: 2060,
  gzippedSceneCode: 21,
  gzippedReadingViewPage: 66,
  gzippedSiteScript: 25,
  readingViewWithoutFonts: 65,
  secondSlide: 283,

  secondSlideRequests: 38,
  devServerRequests: 434,
}

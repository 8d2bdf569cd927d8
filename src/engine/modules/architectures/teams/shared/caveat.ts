/** The caveat shown with the five team designs of arXiv:2512.08296. The manual's page on the team model has the test. */
export const LATER_BENCHMARKS_MISS =
  'A hypothesis fitted to one paper. It did not predict two later tests, which found smaller effects.';

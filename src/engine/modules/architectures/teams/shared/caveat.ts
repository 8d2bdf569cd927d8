/** For the five designs of arXiv:2512.08296. The method is in the manual's page on the team model. */
export const LATER_BENCHMARKS_MISS =
  'A hypothesis fitted to one paper. It did not predict SWE-bench Verified or Terminal-Bench.';

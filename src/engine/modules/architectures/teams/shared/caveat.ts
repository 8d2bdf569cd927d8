/** For the five designs of arXiv:2512.08296. The method is in the manual's page on the team model. */
export const LATER_BENCHMARKS_MISS =
  'On two new benchmarks the team model was off by 23 points on average, worse than assuming that a team changes nothing (8 points).';

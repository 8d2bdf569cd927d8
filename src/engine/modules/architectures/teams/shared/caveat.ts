/** For the five designs of arXiv:2512.08296. The method is in the manual's page on the team model. */
export const LATER_BENCHMARKS_MISS =
  'The team designs are a hypothesis: on two unseen benchmarks they miss by 23 points, and predicting no change by 8.';

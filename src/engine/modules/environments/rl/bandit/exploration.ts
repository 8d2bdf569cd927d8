import { formatShare } from '../../../../contract/format.ts';

// Observes how often agents pull an arm that they do not rate highest, for the picture. No learner reads this.

/** The caption compares this many first pulls with this many latest ones, counted over all agents. */
const EARLY_PULLS = 400;
const RECENT_PULLS = 800;

export interface Exploration {
  pulls: number;
  /** Exploratory pulls among the first `EARLY_PULLS`. */
  early: number;
  /** A ring buffer of the latest pulls: 1 if the pull was exploratory. */
  recent: Uint8Array;
}

export const createExploration = (): Exploration => ({
  pulls: 0,
  early: 0,
  recent: new Uint8Array(RECENT_PULLS),
});

export function countPull(tally: Exploration, isExploratory: boolean): void {
  const explored = Number(isExploratory);
  if (tally.pulls < EARLY_PULLS) tally.early += explored;
  tally.recent[tally.pulls % RECENT_PULLS] = explored;
  tally.pulls += 1;
}

export const hasStoppedExploring = ({ pulls, recent }: Exploration): boolean =>
  pulls >= EARLY_PULLS && !recent.includes(1);

/** A caption for the share of exploratory pulls, or undefined before the first pull. */
export function describeExploration({ pulls, early, recent }: Exploration): string | undefined {
  if (pulls === 0) return undefined;
  const recentCount = recent.reduce((sum, explored) => sum + explored, 0);
  const lately = formatShare(recentCount / Math.min(pulls, RECENT_PULLS));
  return pulls <= RECENT_PULLS
    ? `Explored in ${lately} of pulls`
    : `Explored ${formatShare(early / Math.min(pulls, EARLY_PULLS))} at first, ${lately} lately`;
}

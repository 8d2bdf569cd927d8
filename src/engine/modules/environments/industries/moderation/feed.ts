/**
 * The recommender: it ranks the catalogue into a feed, and simulates the visitors who view, report and click
 * its items.
 */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { log } from '../../../../math/index.ts';
import type { Values } from './params.ts';
import { RULES } from './rules.ts';
import { harmProbability, ITEMS_PER_CHUNK, REMOVED, type ModerationState } from './state.ts';
import { inChunks, type Resumable } from '../../../../contract/resumable.ts';

/**
 * CascadeUCB1's confidence radius is √(1.5 ln t / views) (Kveton, Szepesvári, Wen & Ashkan 2015, algorithm
 * 1).
 */
const CONFIDENCE = 1.5;
/** An unseen item scores above the cap for all other items, so that it is tried first. */
const UNSEEN_SCORE = 2;
const MAX_UPPER_BOUND = 1.99;

/** Scoring one item counts as this many loop iterations towards the run's work limit. */
const WORK_PER_ITEM = 20;

/** The state of a top-k selection over the catalogue. */
interface Selection {
  /** The best items so far and their ranking scores, best first. */
  items: number[];
  scores: number[];
  logVisits: number;
  /** Per-item scores for the rankings that ignore clicks ('newest', and 'chance', which is random), or else null. */
  fixedScores: Float64Array | null;
}

/** Fills the feed with the highest-scoring items. Ties go to the newer item. */
export function* rankFeed(state: ModerationState, host: Host, values: Values): Resumable {
  const size = state.serial.length;
  host.worked(WORK_PER_ITEM * size);
  const selection: Selection = {
    items: [],
    scores: [],
    logVisits: log(Math.max(2, state.visits)),
    fixedScores: null,
  };
  if (values.ranking === 'newest') selection.fixedScores = state.serial;
  if (values.ranking === 'chance') selection.fixedScores = yield* sampleRandomScores(state, host);
  yield* inChunks(size, ITEMS_PER_CHUNK, (from, to) => scanNewestFirst(state, values, selection, from, to));
  state.feed = selection.items;
  host.log?.followed(NO_AGENT, RULES.rank);
}

function* sampleRandomScores({ status }: ModerationState, { moduleRandom }: Host): Resumable<Float64Array> {
  const scores = new Float64Array(status.length);
  yield* inChunks(status.length, ITEMS_PER_CHUNK, (from, to) => {
    for (let item = from; item < to; item++)
      if (status[item] !== REMOVED) scores[item] = moduleRandom.uniform();
  });
  return scores;
}

/** Scans the newest items first, so that the many ties among unseen items cause no insertions. */
function scanNewestFirst(
  state: ModerationState,
  values: Values,
  selection: Selection,
  from: number,
  to: number,
): void {
  const { status, itemViews, itemClicks } = state;
  const { slots, cautious: downranksSuspects } = values;
  const { fixedScores, logVisits } = selection;
  const byClickRate = values.ranking === 'clicks';
  const size = status.length;
  const newest = (state.uploaded - 1) % size;
  let cutoff = cutoffScore(selection, slots);
  for (let age = from; age < to; age++) {
    // The catalogue is a ring buffer, so going back from the newest item wraps around.
    const item = age <= newest ? newest - age : newest - age + size;
    let score: number;
    if (byClickRate) score = clickRate(itemClicks[item], itemViews[item]);
    else if (fixedScores === null) score = upperBound(itemClicks[item], itemViews[item], logVisits);
    else score = fixedScores[item];
    // Downranking only lowers a score, so most items are rejected without a harm estimate.
    if (score <= cutoff || status[item] === REMOVED) continue;
    if (downranksSuspects) score *= 1 - harmProbability(state, values, item);
    if (score <= cutoff) continue;
    insertSorted(selection, slots, item, score);
    cutoff = cutoffScore(selection, slots);
  }
}

/** The posterior mean under a uniform prior. */
const clickRate = (clicks: number, views: number): number => (clicks + 1) / (views + 2);

/** The upper confidence bound on an item's click rate. */
const upperBound = (clicks: number, views: number, logVisits: number): number =>
  views === 0
    ? UNSEEN_SCORE
    : Math.min(MAX_UPPER_BOUND, clicks / views + Math.sqrt((CONFIDENCE * logVisits) / views));

/** The score that an item must exceed to get one of the feed's positions (slots). */
const cutoffScore = ({ scores }: Selection, slots: number): number =>
  scores.length < slots ? -Infinity : scores[slots - 1];

function insertSorted({ items, scores }: Selection, slots: number, item: number, score: number): void {
  let position = Math.min(items.length, slots - 1);
  for (; position > 0 && scores[position - 1] < score; position--) {
    items[position] = items[position - 1];
    scores[position] = scores[position - 1];
  }
  items[position] = item;
  scores[position] = score;
}

/**
 * Simulates one visit, and returns the items that the visitor reported. The visitor scans the feed from the
 * top and leaves at the first click. This is the cascade model of Craswell, Zoeter, Taylor & Ramsey, An
 * experimental comparison of click position-bias models, WSDM 2008, equation 6.
 */
export function simulateVisit(state: ModerationState, host: Host, values: Values): readonly number[] {
  const { moduleRandom } = host;
  const { feed, status, isHarmful, itemViews, cachedHarm, attraction } = state;
  const { reportsBad: reportChanceIfHarmful, reportsGood: reportChanceIfBenign } = values;
  state.visits += 1;
  const reportedItems: number[] = [];
  for (let slot = 0; slot < feed.length; slot++) {
    const item = feed[slot];
    if (status[item] === REMOVED) continue;
    state.views += 1;
    state.harmfulViews += isHarmful[item];
    state.harmfulViewsByStatus[status[item]] += isHarmful[item];
    itemViews[item] += 1;
    // A view is evidence about harm, so the cached estimate is out of date.
    cachedHarm[item] = Number.NaN;
    if (moduleRandom.flip(isHarmful[item] ? reportChanceIfHarmful : reportChanceIfBenign)) {
      state.itemReports[item] += 1;
      reportedItems.push(item);
    }
    if (!moduleRandom.flip(attraction[item])) continue;
    state.clicks += 1;
    state.itemClicks[item] += 1;
    state.clicksBySlot[slot] += 1;
    break;
  }
  return reportedItems;
}

/**
 * The state of a content platform under moderation: its catalogue of uploaded items, the feed and the
 * counters. Also the upload of an item, and the estimate of whether an item is harmful.
 */
import type { Host } from '../../../../contract/host.ts';
import { exp, log, pow } from '../../../../math/index.ts';
import { drawEvidence } from '../shared/evidence.ts';
import { createServerPool, type ServerPool } from '../shared/serverPool.ts';
import type { Values } from './params.ts';

/** The review status of an item. */
export const UNFLAGGED = 0;
export const QUEUED = 1;
export const IN_REVIEW = 2;
export const CLEARED = 3;
export const REMOVED = 4;

/** An item's attraction falls as a power of its popularity rank, which is drawn from this many. */
const POPULARITY_RANKS = 100;
const MAX_ATTRACTION = 0.95;
/** A scan of the catalogue yields to the simulation loop after this many items. */
export const ITEMS_PER_CHUNK = 1024;

/**
 * The catalogue is a ring buffer. An item's index in the per-item arrays is its serial number modulo the
 * size.
 */
export interface ModerationState {
  servers: ServerPool;
  /** True if a team architecture reviews the items instead of the server pool. */
  usesArchitecture: boolean;
  /** The number of uploads so far, which is also the next serial number. */
  uploaded: number;

  serial: Float64Array;
  uploadedAt: Float64Array;
  /** The probability that a viewer clicks the item. */
  attraction: Float64Array;
  isHarmful: Uint8Array;
  /** The classifier's log-likelihood ratio of harm at upload. */
  score: Float64Array;
  /** Cached results of `harmProbability`. An entry is set to NaN when its inputs change. */
  cachedHarm: Float64Array;
  itemViews: Float64Array;
  itemClicks: Float64Array;
  itemReports: Float64Array;
  status: Uint8Array;
  /** Rank in the review queue, lowest first. */
  rank: Float64Array;
  /** `itemViews` at the last refresh, and an exponential moving average of views per second. */
  viewsAtRefresh: Float64Array;
  viewRate: Float64Array;

  /** The item in each slot, best first. It is shorter than the feed length if too few items are available. */
  feed: number[];
  visits: number;
  clicks: number;
  views: number;
  harmfulViews: number;
  /** Harmful views by the item's review status at the time. */
  harmfulViewsByStatus: Float64Array;
  clicksBySlot: Float64Array;
  correctRemovals: number;
  falseRemovals: number;
  /** Harmful items that left the catalogue without being removed. */
  neverRemoved: number;
  /** Total views that the removed harmful items had received. */
  viewsBeforeRemoval: number;
  reviewed: number;
  waiting: number;

  /** Per agent: the serial number of the item in review (or -1), and the number of completed reviews. */
  currentSerial: Int32Array;
  reviews: Uint32Array;
}

export function createState(n: number, { catalogue, slots }: Values): ModerationState {
  return {
    servers: createServerPool(n),
    usesArchitecture: false,
    uploaded: 0,
    serial: new Float64Array(catalogue).fill(-1),
    uploadedAt: new Float64Array(catalogue),
    attraction: new Float64Array(catalogue),
    isHarmful: new Uint8Array(catalogue),
    score: new Float64Array(catalogue),
    cachedHarm: new Float64Array(catalogue).fill(Number.NaN),
    itemViews: new Float64Array(catalogue),
    itemClicks: new Float64Array(catalogue),
    itemReports: new Float64Array(catalogue),
    status: new Uint8Array(catalogue).fill(REMOVED),
    rank: new Float64Array(catalogue).fill(Number.NaN),
    viewsAtRefresh: new Float64Array(catalogue),
    viewRate: new Float64Array(catalogue),
    feed: [],
    visits: 0,
    clicks: 0,
    views: 0,
    harmfulViews: 0,
    // REMOVED is the last status, and needs no entry, because a removed item has no views.
    harmfulViewsByStatus: new Float64Array(REMOVED),
    clicksBySlot: new Float64Array(slots),
    correctRemovals: 0,
    falseRemovals: 0,
    neverRemoved: 0,
    viewsBeforeRemoval: 0,
    reviewed: 0,
    waiting: 0,
    currentSerial: new Int32Array(n).fill(-1),
    reviews: new Uint32Array(n),
  };
}

/** The index of the upload with this serial number, or undefined if a newer upload has replaced it. */
export function findItem(state: ModerationState, serial: number): number | undefined {
  const item = serial % state.serial.length;
  return state.serial[item] === serial ? item : undefined;
}

/** Replaces the oldest item with a new upload, and returns its index. */
export function uploadItem(state: ModerationState, host: Host, values: Values): number {
  const { moduleRandom } = host;
  const item = state.uploaded % state.serial.length;
  if (state.status[item] === QUEUED) state.waiting -= 1;
  if (state.isHarmful[item] && state.status[item] !== REMOVED) state.neverRemoved += 1;
  const isHarmful = moduleRandom.flip(values.badShare);
  const { top: topAttraction, lure: harmfulFactor } = values;
  const popularityRank = 1 + moduleRandom.below(POPULARITY_RANKS);
  const attraction = topAttraction * pow(popularityRank, -values.skew) * (isHarmful ? harmfulFactor : 1);
  state.serial[item] = state.uploaded++;
  state.uploadedAt[item] = host.now;
  state.attraction[item] = Math.min(MAX_ATTRACTION, attraction);
  state.isHarmful[item] = isHarmful ? 1 : 0;
  state.score[item] = drawEvidence(moduleRandom, isHarmful, values.separation);
  state.cachedHarm[item] = Number.NaN;
  state.itemViews[item] = 0;
  state.itemClicks[item] = 0;
  state.itemReports[item] = 0;
  state.status[item] = UNFLAGGED;
  state.rank[item] = Number.NaN;
  state.viewsAtRefresh[item] = 0;
  state.viewRate[item] = 0;
  return item;
}

/** The posterior probability of harm, from the classifier score and the viewers' independent reports. */
export function harmProbability(state: ModerationState, values: Values, item: number): number {
  if (Number.isNaN(state.cachedHarm[item]))
    state.cachedHarm[item] = computeHarmProbability(state, values, item);
  return state.cachedHarm[item];
}

function computeHarmProbability(state: ModerationState, values: Values, item: number): number {
  const { badShare } = values;
  const isPriorCertain = badShare <= 0 || badShare >= 1;
  return isPriorCertain ? badShare : 1 / (1 + exp(-harmLogOdds(state, values, item)));
}

/**
 * Bayes' rule in log-odds. `badShare` is the prior, and `reportsBad` and `reportsGood` are the probabilities
 * that a viewer reports a harmful and a harmless item.
 */
export function harmLogOdds(
  state: ModerationState,
  { badShare, reportsBad, reportsGood }: Values,
  item: number,
): number {
  const reports = state.itemReports[item];
  const unreportedViews = state.itemViews[item] - reports;
  return (
    log(badShare / (1 - badShare)) +
    state.score[item] +
    reports * log(reportsBad / reportsGood) +
    unreportedViews * log((1 - reportsBad) / (1 - reportsGood))
  );
}

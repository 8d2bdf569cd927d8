/**
 * The review queue: suspicious items are flagged, ranked, and then removed or cleared by a moderator. An
 * `item` is an index into a ring buffer of the latest uploads, and a `serial` numbers all uploads of the run.
 */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { Step } from '../../../../contract/task.ts';
import { inChunks, type Resumable } from '../../../../contract/resumable.ts';
import { endService, enqueueJob, markIdle, nextAssignment, startService } from '../shared/serverPool.ts';
import type { Values } from './params.ts';
import { RULES } from './rules.ts';
import {
  CLEARED,
  findItem,
  harmProbability,
  IN_REVIEW,
  ITEMS_PER_CHUNK,
  REMOVED,
  type ModerationState,
  UNFLAGGED,
  QUEUED,
} from './state.ts';

export const VISIT_TIMER = 0;
export const UPLOAD_TIMER = 1;
export const REFRESH_TIMER = 2;
export const REVIEW_TIMER = 3;

/** The interval at which the feed and the review queue are re-ranked. */
export const REFRESH_SECONDS = 1;
/** The weight of the latest interval in an item's moving average of views per second. */
const VIEW_RATE_SMOOTHING = 0.2;
/** Added to the view rate, so that items without views are still ranked by their probability of harm. */
const BASE_VIEW_RATE = 0.01;
/** An item is requeued only if its rank has changed by more than this fraction. */
const REQUEUE_THRESHOLD = 0.2;
/** The difficulty of a review for a team, on the scale of the agents' skill. */
const REVIEW_DIFFICULTY = 0.3;

/**
 * Flags an item for review if its probability of harm has reached the threshold. Each is flagged only once.
 */
export function flagIfSuspicious(state: ModerationState, host: Host, values: Values, item: number): void {
  if (state.status[item] !== UNFLAGGED || harmProbability(state, values, item) < values.reviewFrom) return;
  state.status[item] = QUEUED;
  state.waiting += 1;
  host.log?.followed(NO_AGENT, RULES.flag);
  // If the scenario has an architecture (a team of agents), it does the review instead of the moderators. The
  // field is set first, because the team may answer before the offer returns.
  state.usesArchitecture = true;
  state.usesArchitecture = offerToArchitecture(state, host, values, item);
  if (state.usesArchitecture || state.status[item] !== QUEUED) return;
  enqueueItem(state, host, values, item);
}

function enqueueItem(state: ModerationState, host: Host, values: Values, item: number): void {
  state.rank[item] = queueRank(state, host, values, item);
  enqueueJob(state.servers, state.rank[item], item);
}

/**
 * The item with the lowest rank is reviewed first: the oldest, the likeliest to be harmful, or the one with
 * the most expected harmful views per second.
 */
function queueRank(state: ModerationState, host: Host, values: Values, item: number): number {
  if (values.order === 'first') return host.now;
  const probability = harmProbability(state, values, item);
  return values.order === 'chance' ? -probability : -probability * (state.viewRate[item] + BASE_VIEW_RATE);
}

/** Updates every item's view rate, flags newly suspicious items, and re-ranks the queued ones. */
export const refreshQueue = (state: ModerationState, host: Host, values: Values): Resumable =>
  inChunks(state.serial.length, ITEMS_PER_CHUNK, (from, to) => refreshItems(state, host, values, from, to));

function refreshItems(state: ModerationState, host: Host, values: Values, from: number, to: number): void {
  const { itemViews, viewsAtRefresh, viewRate, status, cachedHarm } = state;
  const { reviewFrom: flagThreshold } = values;
  const isPrioritized = values.order !== 'first';
  for (let item = from; item < to; item++) {
    const newViews = itemViews[item] - viewsAtRefresh[item];
    viewsAtRefresh[item] = itemViews[item];
    viewRate[item] += VIEW_RATE_SMOOTHING * (newViews / REFRESH_SECONDS - viewRate[item]);
    if (status[item] === UNFLAGGED) {
      // `cachedHarm` is NaN when it is out of date, so such an item is checked too.
      const isKnownHarmless = cachedHarm[item] < flagThreshold;
      if (!isKnownHarmless) flagIfSuspicious(state, host, values, item);
    } else if (status[item] === QUEUED && !state.usesArchitecture && isPrioritized)
      requeueIfRankChanged(state, host, values, item);
  }
}

function requeueIfRankChanged(state: ModerationState, host: Host, values: Values, item: number): void {
  const rank = queueRank(state, host, values, item);
  if (Math.abs(rank - state.rank[item]) <= REQUEUE_THRESHOLD * Math.abs(state.rank[item])) return;
  state.rank[item] = rank;
  enqueueJob(state.servers, rank, item);
}

/** Assigns queued items to idle reviewers. */
export function startReviews(state: ModerationState, host: Host, values: Values): void {
  // Re-ranking leaves an item's old entry in the queue. Such entries are skipped.
  const isCurrent = (item: number, rank: number): boolean =>
    state.status[item] === QUEUED && state.rank[item] === rank;
  for (;;) {
    const assignment = nextAssignment(state.servers, host, isCurrent);
    if (assignment === null) return;
    const { agent, job: item } = assignment;
    startService(state.servers, agent, host.now);
    host.log?.followed(agent, RULES.review);
    state.status[item] = IN_REVIEW;
    state.waiting -= 1;
    state.currentSerial[agent] = state.serial[item];
    host.after(agent, REVIEW_TIMER, host.chance.at(agent).exponential(values.reviewSeconds));
  }
}

export function finishReview(state: ModerationState, host: Host, values: Values, agent: number): void {
  const item = findItem(state, state.currentSerial[agent]);
  state.currentSerial[agent] = -1;
  state.reviews[agent] += 1;
  endService(state.servers, host.now);
  markIdle(state.servers, agent, host.now);
  // A newer upload may have replaced the item during the review.
  if (item !== undefined) {
    const { reviewErrs: errorProbability } = values;
    const isMistaken = host.chance.at(agent).flip(errorProbability);
    const isHarmful = state.isHarmful[item] === 1;
    const shouldRemove = isMistaken ? !isHarmful : isHarmful;
    host.log?.followed(agent, shouldRemove ? RULES.remove : RULES.clear);
    resolveItem(state, item, shouldRemove);
  }
  startReviews(state, host, values);
}

/** Removes the item, or clears it permanently. */
export function resolveItem(state: ModerationState, item: number, shouldRemove: boolean): void {
  state.reviewed += 1;
  if (!shouldRemove) {
    state.status[item] = CLEARED;
    return;
  }
  state.status[item] = REMOVED;
  if (state.isHarmful[item]) {
    state.correctRemovals += 1;
    state.viewsBeforeRemoval += state.itemViews[item];
  } else state.falseRemovals += 1;
}

/** After a reviewer crashes, its item returns to the queue. */
export function abortReview(state: ModerationState, host: Host, values: Values, agent: number): void {
  const item = findItem(state, state.currentSerial[agent]);
  state.currentSerial[agent] = -1;
  endService(state.servers, host.now);
  if (item === undefined) return;
  state.status[item] = QUEUED;
  state.waiting += 1;
  enqueueItem(state, host, values, item);
}

/**
 * Offers the review as a one-step task whose value is the probability of harm. Returns false if the scenario
 * has no architecture.
 */
function offerToArchitecture(state: ModerationState, host: Host, values: Values, item: number): boolean {
  const step: Step = Object.freeze({
    needs: [],
    skill: state.serial[item] % host.traits.skills,
    difficulty: REVIEW_DIFFICULTY,
    work: values.reviewSeconds,
    tools: 0,
    evidence: 1,
  });
  const value = harmProbability(state, values, item);
  // The deadline is the expected time at which newer uploads evict the item.
  const { catalogue: catalogueSize, uploads: uploadsPerSecond } = values;
  const uploadsUntilEviction = state.serial[item] + catalogueSize - state.uploaded;
  const deadline =
    uploadsPerSecond > 0 ? host.now + Math.max(1, uploadsUntilEviction) / uploadsPerSecond : Infinity;
  return host.offer(
    Object.freeze({
      serial: state.serial[item],
      arrivedAt: host.now,
      deadline,
      value,
      steps: [step],
    }),
  );
}

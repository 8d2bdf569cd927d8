/** The life of an alert: it is raised, waits in the queue, and is then reviewed or expires. */
import { formatMoney } from '../../../../contract/format.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { exp, log } from '../../../../math/index.ts';
import { dequeue, earliestTime } from '../../../../math/timeQueue.ts';
import { addDeadline, rearmTimer } from '../shared/deadlines.ts';
import { drawEvidence } from '../shared/evidence.ts';
import { endService, enqueueJob, markIdle, nextAssignment, startService } from '../shared/serverPool.ts';
import type { Values } from './params.ts';
import { RULES } from './rules.ts';
import type { Alert, FraudReviewState } from './state.ts';

export const PAYMENT_TIMER = 0;
const EXPIRY_TIMER = 1;
export const REVIEW_TIMER = 2;

/** An expired fraudulent payment above this amount, in euros, is shown on the timeline. */
const NOTABLE_LOSS = 1000;
/**
 * The skill at which a reviewer has the d′ given by the `skill` parameter. d′ is the distance between the
 * mean evidence for fraudulent and for honest payments, in standard deviations.
 */
const REFERENCE_SKILL = 0.5;

/** The `rank` of an alert that is in review. It equals nothing, so it matches no entry in the queue. */
const IN_REVIEW = Number.NaN;

export const isInReview = ({ rank }: Alert): boolean => Number.isNaN(rank);

const sigmoid = (logOdds: number): number => 1 / (1 + exp(-logOdds));

/**
 * Samples and scores a payment, and raises an alert if its expected loss reaches the threshold (Elkan, The
 * foundations of cost-sensitive learning, IJCAI 2001). Returns null if the payment goes through.
 */
export function screenPayment(state: FraudReviewState, host: Host, values: Values): Alert | null {
  const { moduleRandom } = host;
  const isFraud = moduleRandom.flip(values.fraudShare);
  const { median: medianAmount, alertFrom: minExpectedLoss } = values;
  const amount = medianAmount * moduleRandom.logNormal(0, values.sigma);
  const priorLogOdds = log(values.fraudShare / (1 - values.fraudShare));
  const logOdds = priorLogOdds + drawEvidence(moduleRandom, isFraud, values.separation);
  const id = state.payments++;
  if (isFraud) {
    state.frauds += 1;
    state.fraudAmount += amount;
  }
  if (sigmoid(logOdds) * amount < minExpectedLoss) {
    if (isFraud) state.unflaggedLoss += amount;
    return null;
  }
  const expiresAt = values.settleSeconds > 0 ? host.now + values.settleSeconds : Infinity;
  const alert: Alert = {
    id,
    amount,
    isFraud,
    logOdds,
    raisedAt: host.now,
    expiresAt,
    rank: 0,
  };
  state.alerts.set(id, alert);
  host.log?.followed(NO_AGENT, RULES.hold);
  state.alertsRaised += 1;
  state.trueAlerts += isFraud ? 1 : 0;
  state.waiting += 1;
  return alert;
}

export const expectedLoss = ({ logOdds, amount }: Alert): number => sigmoid(logOdds) * amount;

/** The alert with the lowest rank is reviewed first. */
function queueRank({ order }: Values, alert: Alert): number {
  if (order === 'first') return alert.raisedAt;
  if (order === 'newest') return -alert.raisedAt;
  const ranksByFraudProbability = order === 'chance';
  return ranksByFraudProbability ? -alert.logOdds : -expectedLoss(alert);
}

/** Queues the alert for review and schedules its expiry. */
export function enqueueAlert(state: FraudReviewState, host: Host, values: Values, alert: Alert): void {
  alert.rank = queueRank(values, alert);
  // If a team architecture reviews the alerts, the reviewers' queue is not used.
  if (!state.usesArchitecture) enqueueJob(state.servers, alert.rank, alert.id);
  if (alert.expiresAt < Infinity) addDeadline(state.expiries, host, EXPIRY_TIMER, alert.expiresAt, alert.id);
}

export function expireDueAlerts(state: FraudReviewState, host: Host): void {
  while (earliestTime(state.expiries) <= host.now) {
    const alert = state.alerts.get(dequeue(state.expiries));
    if (!alert) continue;
    if (state.usesArchitecture || !isInReview(alert)) expireAlert(state, host, alert);
  }
  rearmTimer(state.expiries, host, EXPIRY_TIMER);
}

/** The payment goes through without a review. */
function expireAlert(state: FraudReviewState, host: Host, alert: Alert): void {
  state.alerts.delete(alert.id);
  state.waiting -= 1;
  state.expired += 1;
  host.log?.followed(NO_AGENT, RULES.settle);
  if (!alert.isFraud) return;
  state.expiredLoss += alert.amount;
  if (alert.amount > NOTABLE_LOSS)
    host.note(
      'loss',
      `A fraudulent payment of ${formatMoney(alert.amount, '€')} goes through unreviewed.`,
      undefined,
      'bad',
    );
}

/** Assigns waiting alerts to idle reviewers. */
export function startReviews(state: FraudReviewState, host: Host, values: Values): void {
  const isCurrent = (id: number, rank: number): boolean => state.alerts.get(id)?.rank === rank;
  for (;;) {
    const assignment = nextAssignment(state.servers, host, isCurrent);
    if (assignment === null) return;
    const { agent, job } = assignment;
    const alert = state.alerts.get(job) as Alert;
    startService(state.servers, agent, host.now);
    host.log?.followed(agent, RULES.review);
    alert.rank = IN_REVIEW;
    state.waiting -= 1;
    state.currentAlert[agent] = job;
    host.after(agent, REVIEW_TIMER, host.chance.at(agent).exponential(values.reviewSeconds));
  }
}

/** The reviewer sees more evidence, and declines the payment if that has the lower expected cost. */
export function finishReview(state: FraudReviewState, host: Host, values: Values, agent: number): void {
  const alert = state.alerts.get(state.currentAlert[agent]);
  state.currentAlert[agent] = -1;
  state.reviews[agent] += 1;
  endService(state.servers, host.now);
  markIdle(state.servers, agent, host.now);
  if (alert !== undefined) {
    const pFraud = assessAlert(host, values, agent, alert);
    // Approving a fraud loses its amount, and declining an honest payment costs `alarmCost`.
    const isDeclined = pFraud * alert.amount > (1 - pFraud) * values.alarmCost;
    host.log?.followed(agent, isDeclined ? RULES.decline : RULES.approve);
    resolveAlert(state, alert, isDeclined);
  }
  startReviews(state, host, values);
}

/** Draws the evidence that a reviewer sees, and returns the probability of fraud given it and the alert's score. */
function assessAlert(host: Host, values: Values, agent: number, alert: Alert): number {
  // Each agent has a level in several kinds of skill, and reviews use the first.
  const { skill: skillLevels, skills: kindsOfSkill } = host.traits;
  const firstSkill = skillLevels[agent * kindsOfSkill];
  const dPrime = (values.skill * Math.max(0, firstSkill)) / REFERENCE_SKILL;
  return sigmoid(alert.logOdds + drawEvidence(host.chance.at(agent), alert.isFraud, dPrime));
}

export function resolveAlert(state: FraudReviewState, alert: Alert, isDeclined: boolean): void {
  state.alerts.delete(alert.id);
  state.reviewed += 1;
  if (isDeclined && !alert.isFraud) state.falseDeclines += 1;
  if (!isDeclined && alert.isFraud) state.approvedLoss += alert.amount;
}

/** After a reviewer crashes, its alert returns to the queue, or expires if its deadline has passed. */
export function abortReview(state: FraudReviewState, host: Host, values: Values, agent: number): void {
  const alert = state.alerts.get(state.currentAlert[agent]);
  state.currentAlert[agent] = -1;
  endService(state.servers, host.now);
  if (alert === undefined) return;
  state.waiting += 1;
  if (alert.expiresAt <= host.now) expireAlert(state, host, alert);
  else enqueueAlert(state, host, values, alert);
}

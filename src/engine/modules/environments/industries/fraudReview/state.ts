import { createTimeQueue, type TimeQueue } from '../../../../math/timeQueue.ts';
import { createServerPool, type ServerPool } from '../shared/serverPool.ts';

/** A payment that is held for review. */
export interface Alert {
  id: number;
  amount: number;
  isFraud: boolean;
  /** Posterior log-odds of fraud, given the risk score. */
  logOdds: number;
  raisedAt: number;
  /** The payment goes through if its review has not started by this time. */
  expiresAt: number;
  /** Queue rank (lowest first), or NaN once its review has started. */
  rank: number;
}

export interface FraudReviewState {
  servers: ServerPool;
  /** Alerts that are waiting or in review, by id. */
  alerts: Map<number, Alert>;
  /** Alert ids by expiry time. */
  expiries: TimeQueue;
  /** True if a team architecture reviews the alerts instead of the server pool. */
  usesArchitecture: boolean;

  payments: number;
  frauds: number;
  fraudAmount: number;
  /** Fraud losses by cause: no alert was raised, the alert expired, or the reviewer approved the payment. */
  unflaggedLoss: number;
  expiredLoss: number;
  approvedLoss: number;

  alertsRaised: number;
  trueAlerts: number;
  expired: number;
  reviewed: number;
  falseDeclines: number;
  waiting: number;

  /** Per agent: the id of the alert in review (or -1), and the number of completed reviews. */
  currentAlert: Int32Array;
  reviews: Uint32Array;
}

export const createState = (n: number): FraudReviewState => ({
  servers: createServerPool(n),
  alerts: new Map(),
  expiries: createTimeQueue(),
  usesArchitecture: false,
  payments: 0,
  frauds: 0,
  fraudAmount: 0,
  unflaggedLoss: 0,
  expiredLoss: 0,
  approvedLoss: 0,
  alertsRaised: 0,
  trueAlerts: 0,
  expired: 0,
  reviewed: 0,
  falseDeclines: 0,
  waiting: 0,
  currentAlert: new Int32Array(n).fill(-1),
  reviews: new Uint32Array(n),
});

/**
 * The state of the analysts: the current round of forecasts about one stock, and the totals over all rounds.
 */
/** The values of `AnalystsState.forecast`. */
export const SILENT = 0;
export const GOOD = 1;
export const BAD = 2;

/** A completed round, for the scene. Its truth and forecasts are `GOOD`, `BAD` or `SILENT`. */
export interface PastDecision {
  round: number;
  truth: number;
  group: number;
  /** The first speaker who copied the others, or -1. */
  cascadeStart: number;
  /** In speaking order. */
  forecasts: number[];
}

export interface AnalystsState {
  /** True if a team architecture makes the decisions instead of the analysts. */
  usesArchitecture: boolean;
  /** Index of the current round, or -1 before the first. A round without a forecast is no decision. */
  round: number;
  isOpen: boolean;
  startedAt: number;
  /** With a timetable: when the next round is due. */
  dueAt: number;
  /** The true value: +1 or −1 with binary signals, and a real number with Gaussian signals. */
  truth: number;

  /** Per agent: its private signal, its forecast, and 1 if the forecast contradicts the signal. */
  signal: Float64Array;
  forecast: Uint8Array;
  overruledSignal: Uint8Array;
  /** Per agent: 1 if it has announced its signal with its forecast. */
  hasDisclosed: Uint8Array;

  /** The agents that take part in this round, in random order, and the index of the one whose turn it is. */
  sequence: number[];
  turn: number;
  /** Timeouts in the current turn. */
  timeouts: number;
  /** The agent that combines independent reports: the first that was running when the round began. */
  aggregator: number;
  /** Log-odds that the stock is good, given the public forecasts so far. */
  publicLogOdds: number;
  /** The turn from which forecasts have not depended on the private signal, or -1. */
  cascadeStart: number;
  /** The speakers in this round whose signal the others never learned. */
  lostSignals: number;

  /** Σ weight × value and Σ weight over the signals or reports combined so far. */
  weightedSum: number;
  totalWeight: number;
  reports: number[];
  /** Whether each analyst's report has been counted in this round. The network can deliver it twice. */
  hasReported: Uint8Array;
  /** The report of the most precise analyst so far, and its precision. */
  bestReport: number;
  bestPrecision: number;

  /** The latest decisions, oldest first. */
  pastDecisions: PastDecision[];

  /** Totals over completed group decisions. */
  decisions: number;
  /** Rounds that ended without a decision. */
  abandoned: number;
  correctDecisions: number;
  squaredError: number;
  cascades: number;
  wrongCascades: number;
  decisionSeconds: number;
  /** Private signals that reached a group forecast. */
  signalsUsed: number;

  /** Totals over individual forecasts. */
  forecasts: number;
  correctForecasts: number;
  herdingForecasts: number;
}

export const createState = (n: number): AnalystsState => ({
  usesArchitecture: false,
  round: -1,
  isOpen: false,
  startedAt: 0,
  dueAt: 0,
  truth: 0,
  signal: new Float64Array(n),
  forecast: new Uint8Array(n),
  overruledSignal: new Uint8Array(n),
  hasDisclosed: new Uint8Array(n),
  sequence: [],
  turn: 0,
  timeouts: 0,
  aggregator: 0,
  publicLogOdds: 0,
  cascadeStart: -1,
  lostSignals: 0,
  weightedSum: 0,
  totalWeight: 0,
  reports: [],
  hasReported: new Uint8Array(n),
  bestReport: 0,
  bestPrecision: -1,
  pastDecisions: [],
  decisions: 0,
  abandoned: 0,
  correctDecisions: 0,
  squaredError: 0,
  cascades: 0,
  wrongCascades: 0,
  decisionSeconds: 0,
  signalsUsed: 0,
  forecasts: 0,
  correctForecasts: 0,
  herdingForecasts: 0,
});

/**
 * The state of the pursuit game. Most of it records what each hunter knew in each step, for the pictures and
 * metrics.
 */
import type { Returns } from '../../rl/episodeReturns.ts';

/** What a hunter knew in a step, or that it took part in a capture. 0 is a step before the run began. */
export const BLIND = 1;
export const SEES = 2;
export const TOLD = 3;
export const CAPTURES = 4;

/** The history covers this many steps, for this many hunters. */
export const HISTORY_STEPS = 30;
export const MAX_HISTORY_HUNTERS = 8;

/** With more hunters, their arrows hide the grid. */
export const MAX_HUNTERS_DRAWN = 12;

export const countHistoryHunters = (history: Uint8Array): number => history.length / HISTORY_STEPS;

/** The index in `history` of a hunter's latest step. */
export const latestStepIndex = (hunter: number): number => (hunter + 1) * HISTORY_STEPS - 1;

/** Where each hunter stood before a step, and what it knew. */
export interface HuntStep {
  cells: readonly number[];
  knowledge: readonly number[];
  /** Where the first of them that saw a prey saw it, or -1. */
  seenCell: number;
}

/** One episode, which hunts.ts records and draws. */
export interface Hunt {
  /** Its number of steps, of which `steps` holds the last. */
  length: number;
  steps: HuntStep[];
}

export interface Sighting {
  preyCell: number;
  /** How many hunters are told of it, including those that are not drawn. */
  told: number;
  /** The hunters that are drawn: the one that saw the prey, then the later captors, then others. */
  hunters: readonly { agent: number; cell: number; source: number }[];
}

/** What the picture needs of a hunt. */
export interface FinishedHunt {
  length: number;
  /** For each of its latest steps, the number of hunters that knew where the prey was. */
  informed: readonly number[];
  sighting?: Sighting;
}

export interface PursuitState extends Returns {
  /** Position of each agent. */
  cells: Int32Array;
  /** Agents below this index are hunters, and the rest are prey. */
  hunters: number;
  /** 1 for each hunter that took part in a capture in the latest step. */
  captors: Uint8Array;
  /** For scenes: the prey's cell as last reported to each hunter, or -1. */
  reportedCells: Int32Array;
  /** For scenes: `BLIND`, `SEES`, `TOLD` or `CAPTURES`, indexed by hunter × `HISTORY_STEPS` + step, oldest first. */
  history: Uint8Array;
  /** For scenes: where the latest capture took place or -1, and the steps since. */
  captureCell: number;
  stepsSinceCapture: number;
  /** For scenes, in recorded runs: the hunt in progress, and the latest finished ones. */
  hunt: Hunt;
  hunts: FinishedHunt[];
  /**
   * Numbers of steps, indexed by `BLIND`, `SEES` and `TOLD` and averaged over the hunters in `history`: in this
   * episode, and in completed ones.
   */
  episodeKnowledge: Float64Array;
  totalKnowledge: Float64Array;
}

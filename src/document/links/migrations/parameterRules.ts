/**
 * Parameters and option values of earlier releases, which parameters.ts replaces when it reads an old link or file. A
 * rule applies only to what a module no longer accepts. For example, `assigning: mapValues({ auction: { giving:
 * 'bids' } })` turns the old `assigning: 'auction'` into the current `giving: 'bids'`.
 */
import type { Value } from '../../../engine/contract/params.ts';

type Values = Readonly<Record<string, Value>>;

/**
 * Takes an old parameter's value and all the values written for its module. Returns the current parameters that
 * replace it, `{}` if it has no successor, or null if the value was never valid.
 */
type LegacyRule = (value: unknown, choice: Readonly<Record<string, unknown>>) => Values | null;
type Rules = Readonly<Record<string, LegacyRule>>;

/** Rules that drop these parameters. */
const removed = (...keys: string[]): Rules => Object.fromEntries(keys.map((key) => [key, () => ({})]));

/** A rule that looks up the old value in `successors`. */
const mapValues =
  (successors: Readonly<Record<string, Values>>): LegacyRule =>
  (value) =>
    Object.hasOwn(successors, String(value)) ? successors[String(value)] : null;

/** A rule that lowers a value to `max`, if it was valid under `formerMax`. */
const clamped =
  (key: string, max: number, formerMax: number): LegacyRule =>
  (value) =>
    typeof value === 'number' && value > max && value <= formerMax ? { [key]: max } : null;

/** The rules that all team architectures share. */
const commonTeamRules: Rules = {
  ...removed('turnLaw', 'notice', 'finishing', 'iterations', 'patienceSeconds', 'fading', 'forgetting'),
  ...removed('inputPrice', 'outputPrice', 'effortCost'),
  // Current budgets are in tokens, and the largest one stands in for "no limit".
  budgetIn: mapValues({ turns: {}, tokens: {}, none: { budget: 10_000 } }),
  messageContext: (value) =>
    typeof value === 'number' && value >= 0 ? { report: Math.min(value, 1) } : null,
  incentive: mapValues({ none: { incentive: 'wage' }, team: {}, difference: {}, shapley: {} }),
};

/** Two kinds of vote remain: with equal weights ('alike'), and weighted by track record ('record'). */
const upgradeVoting = mapValues({
  majority: { voting: 'alike' },
  mean: { voting: 'alike' },
  trimmed: { voting: 'alike' },
  median: { voting: 'alike' },
  weighted: { voting: 'record' },
  beta: { voting: 'record' },
  eigentrust: { voting: 'record' },
});

const votingRules: Rules = {
  ...commonTeamRules,
  ...removed('possibleResults', 'verified'),
  voting: upgradeVoting,
};

/** Combines the old parameters `merging` and `voting` into the current `voting`. */
const upgradeMerging: LegacyRule = (value, choice) => {
  const fallback = { voting: choice.voting === 'record' ? 'record' : 'alike' };
  const vote = upgradeVoting(choice.voting, choice) ?? fallback;
  const rule = mapValues({ concatenate: { voting: 'concatenate' }, vote, first: {} });
  return rule(value, choice);
};

const assigningToDispatch = mapValues({
  turn: { dispatch: 'free' },
  skill: { dispatch: 'able' },
  learned: { dispatch: 'learned' },
});

/** A pool's old `assigning` is dropped if its `dispatch` is "choices", which takes precedence. */
const upgradePoolAssigning: LegacyRule = (value, choice) =>
  choice.dispatch === 'choices' ? {} : assigningToDispatch(value, choice);

const orchestratorRules: Rules = {
  ...commonTeamRules,
  ...removed('rounds', 'learner', 'methods', 'haste', 'pricing', 'shading', 'talk'),
  review: mapValues({ true: {}, false: { catches: 0, falseAlarms: 0 } }),
  assigning: mapValues({
    turn: { giving: 'turn' },
    skill: { giving: 'skill' },
    optimal: { giving: 'skill' },
    learned: { giving: 'learned' },
    contract: { giving: 'bids' },
    auction: { giving: 'bids' },
  }),
};

/** Rules by "family.id" and parameter. Where two rules set the same parameter, the later one wins. */
export const legacyParameters: Readonly<Record<string, Rules | undefined>> = {
  'environment.tasks': removed('ambiguity'),
  'environment.blobs': { features: clamped('features', 64, 200), samples: clamped('samples', 2000, 10_000) },
  'architecture.single': commonTeamRules,
  'architecture.chain': commonTeamRules,
  'architecture.independent': { ...votingRules, merging: upgradeMerging },
  'architecture.decentralized': {
    ...votingRules,
    ...removed('debateRounds', 'catches', 'preTrusted', 'preTrustWeight', 'talk'),
  },
  'architecture.centralized': orchestratorRules,
  'architecture.hierarchy': orchestratorRules,
  'architecture.hybrid': { ...orchestratorRules, ...removed('peerRounds', 'peers') },
  'architecture.pool': {
    ...commonTeamRules,
    ...removed('learner', 'methods', 'haste'),
    dispatch: mapValues({ queue: { dispatch: 'free' }, choices: { dispatch: 'lines' } }),
    assigning: upgradePoolAssigning,
  },
  'faults.crash': {
    // A `downSeconds` of 0 means an immediate restart, but a `lastsSeconds` of 0 means a permanent crash.
    downSeconds: mapValues({ 0: { lastsSeconds: 1e-6 } }),
    returns: mapValues({ true: {}, false: { lastsSeconds: 0 } }),
  },
  'faults.partition': { how: mapValues({ 'one-way': { how: 'random', oneWay: true } }) },
};

/** The present id of each renamed module, by "family.formerId". */
export const renamedModules: Readonly<Record<string, string | undefined>> = {
  'environment.blobs': 'dataset',
};

/** The present key of each renamed parameter, in every module that has that key. */
export const renamedParameters: ReadonlyMap<string, string> = new Map([['downSeconds', 'lastsSeconds']]);

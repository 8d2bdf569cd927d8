/** Parameters and option values of earlier releases. A rule applies only to what a module no longer accepts. */
import type { Value } from '../contract/params.ts';

type Values = Readonly<Record<string, Value>>;

/** Returns the current parameters that replace a value, none if it has no successor, or null if it was never valid. */
type LegacyRule = (value: unknown, choice: Readonly<Record<string, unknown>>) => Values | null;
type Rules = Readonly<Record<string, LegacyRule>>;

/** Rules that drop these parameters. */
const removed = (...keys: string[]): Rules => Object.fromEntries(keys.map((key) => [key, () => ({})]));

/** A rule that looks up the old value in `successors`. */
const options =
  (successors: Readonly<Record<string, Values>>): LegacyRule =>
  (value) =>
    Object.hasOwn(successors, String(value)) ? successors[String(value)] : null;

/** A rule that lowers a value to `max`, if it was valid under `formerMax`. */
const clamped =
  (key: string, max: number, formerMax: number): LegacyRule =>
  (value) =>
    typeof value === 'number' && value > max && value <= formerMax ? { [key]: max } : null;

const teamRules: Rules = {
  ...removed('turnLaw', 'notice', 'finishing', 'iterations', 'patienceSeconds', 'fading', 'forgetting'),
  ...removed('inputPrice', 'outputPrice', 'effortCost'),
  // Budgets are always in tokens now, and the largest one stands in for "no limit".
  budgetIn: options({ turns: {}, tokens: {}, none: { budget: 10_000 } }),
  messageContext: (value) =>
    typeof value === 'number' && value >= 0 ? { report: Math.min(value, 1) } : null,
  incentive: options({ none: { incentive: 'wage' }, team: {}, difference: {}, shapley: {} }),
};

const voting = options({
  majority: { voting: 'alike' },
  mean: { voting: 'alike' },
  trimmed: { voting: 'alike' },
  median: { voting: 'alike' },
  weighted: { voting: 'record' },
  beta: { voting: 'record' },
  eigentrust: { voting: 'record' },
});

const votingRules: Rules = { ...teamRules, ...removed('possibleResults', 'verified'), voting };

/** How results were merged and how votes were weighted used to be two parameters. */
const merging: LegacyRule = (value, choice) => {
  const vote = voting(choice.voting, choice) ?? { voting: choice.voting === 'record' ? 'record' : 'alike' };
  return options({ concatenate: { voting: 'concatenate' }, vote, first: {} })(value, choice);
};

const orchestratorRules: Rules = {
  ...teamRules,
  ...removed('rounds', 'learner', 'methods', 'haste', 'pricing', 'shading', 'talk'),
  review: options({ true: {}, false: { catches: 0, falseAlarms: 0 } }),
  assigning: options({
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
  'architecture.single': teamRules,
  'architecture.chain': teamRules,
  'architecture.independent': { ...votingRules, merging },
  'architecture.decentralized': {
    ...votingRules,
    ...removed('debateRounds', 'catches', 'preTrusted', 'preTrustWeight', 'talk'),
  },
  'architecture.centralized': orchestratorRules,
  'architecture.hierarchy': orchestratorRules,
  'architecture.hybrid': { ...orchestratorRules, ...removed('peerRounds', 'peers') },
  'architecture.pool': {
    ...teamRules,
    ...removed('learner', 'methods', 'haste'),
    dispatch: options({ queue: { dispatch: 'free' }, choices: { dispatch: 'lines' } }),
    assigning: (value, choice) =>
      choice.dispatch === 'choices'
        ? {}
        : options({
            turn: { dispatch: 'free' },
            skill: { dispatch: 'able' },
            learned: { dispatch: 'learned' },
          })(value, choice),
  },
  'faults.crash': {
    // A duration of 0 used to mean an immediate restart, and now means a permanent crash.
    downSeconds: options({ 0: { lastsSeconds: 1e-6 } }),
    returns: options({ true: {}, false: { lastsSeconds: 0 } }),
  },
  'faults.partition': { how: options({ 'one-way': { how: 'random', oneWay: true } }) },
};

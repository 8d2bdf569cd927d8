/** The recommended design against the best of the other kind, team or single agent, and what its lead rests on. */
import { teamParams } from '../../engine/modules/architectures/teams/shared/params.ts';
import { type Candidate, relateSuccess } from './recommend.ts';

/** The fitted losses. The first favours a team, and the second a single agent. */
export const OVERLOOK = {
  path: 'architecture.overlook',
  name: 'overlooked subtasks',
  fitted: teamParams.overlook.default,
};
const STATE_LOSS = { path: 'architecture.stateLoss', name: 'state lost at handoffs' };

export type Pair = readonly [recommended: Candidate, rival: Candidate];

export const isTeam = ({ agents }: Pick<Candidate, 'agents'>): boolean => agents > 1;

/** `all` has the most successful first. Undefined if the other kind gets nothing done. */
export const findRival = (
  all: readonly Candidate[],
  design: Pick<Candidate, 'agents'>,
): Candidate | undefined => all.find((other) => isTeam(other) !== isTeam(design));

export const findFavouringLoss = (design: Candidate): typeof STATE_LOSS =>
  isTeam(design) ? OVERLOOK : STATE_LOSS;

/** Whole percentages, except where rounding would claim that all tasks or none are solved. */
const formatSuccess = ({ success }: Candidate): string =>
  `${success > 99 || success < 1 ? success : Math.round(success)}%`;

function nameDesign({ design, agents, passes }: Candidate): string {
  if (passes > 1) return `one agent that makes ${passes} passes`;
  const workers = `an orchestrator with ${agents - 1} ${agents === 2 ? 'worker' : 'workers'}`;
  const names: Record<string, string> = {
    lead: workers,
    hybrid: `a hybrid team of ${agents}`,
    talk: `a decentralized team of ${agents}`,
    apart: `${agents} independent agents`,
    vote: `${agents} voting agents`,
    alone: 'one agent that retries',
    stops: 'one agent without retries',
  };
  return names[design];
}

const nameRival = (rival: Candidate): string => (isTeam(rival) ? 'the best team' : 'the best single agent');

/** `effort` is the cost and time of a task, in words. */
export function describeRecommendation(
  design: Candidate,
  rival: Candidate | undefined,
  effort: string,
): string {
  const versus = rival ? `, against ${formatSuccess(rival)} for ${nameRival(rival)}` : '';
  return `Try ${nameDesign(design)}, at ${effort} a task: it solves ${formatSuccess(design)}${versus}.`;
}

/** `lossless` is the pair without the loss that favours the recommendation, once that has been simulated. */
export function describeDependence(pair: Pair, rivalEffort: string, lossless?: Pair): string {
  const relation = relateSuccess(...pair);
  if (relation !== 'ahead') {
    const closeness = { tied: 'tied', unknown: 'too close to call', behind: 'lower' };
    return `Success is ${closeness[relation]}, and ${nameRival(pair[1])} takes ${rivalEffort}.`;
  }
  if (!lossless) return '';
  const { name } = findFavouringLoss(pair[0]);
  const scores = lossless.map(formatSuccess).join(' against ');
  return relateSuccess(...lossless) === 'ahead'
    ? `The lead holds without ${name}: ${scores}.`
    : `The lead rests on ${name}: with none, ${scores}.`;
}

/** The two assumptions that favour a team most. */
export function describeScope(all: readonly Candidate[]): string {
  const hasPasses = all.some(({ passes }) => passes > 1);
  return `Only whole tasks count${hasPasses ? '' : '; the budget gives one agent only one pass'}.`;
}

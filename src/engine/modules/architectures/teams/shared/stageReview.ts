/**
 * Reviews in a pipeline, at every handoff or at the end. One verdict covers all the steps under review, as in
 * measured reviews of whole patches and answers (arXiv:2609.34198, arXiv:2609.04270).
 */
import { choice } from '../../../../contract/params.ts';
import { OPEN, RIGHT } from '../../../../contract/work.ts';
import { clearVotes, mostCommon } from '../../../remedies/shared/vote.ts';
import { eligibleAgents } from './availableAgents.ts';
import { attemptTokens, turnsToSeconds } from './context.ts';
import { repeatHandoff } from './handoff.ts';
import { canAffordExtra } from './limits.ts';
import { recordMessage, REVIEW } from './messages.ts';
import type { TeamValues } from './params.ts';
import { RULES } from './rules.ts';
import { soloParams } from './singleAgent.ts';
import type { Group, Team } from './state.ts';
import { logVerdict, scheduleTurnEnd, startReview } from './turn.ts';
import { isRejected, reviewParams } from './verification.ts';

type ReviewPoint = 'never' | 'end' | 'handover';
type Reviewer = 'author' | 'colleague' | 'tests';

export const pipelineParams = {
  checks: choice<ReviewPoint>({
    label: 'Review point',
    compareNotes: [
      {
        lists: ['architecture.checks'],
        text: 'A step whose handoff lost track is redone from the same handoff, wherever the review is',
        when: [
          { key: 'environment.parallelShare', is: [0] },
          { key: 'architecture.stateLoss', not: 0 },
          { key: 'architecture.reader', not: 'tests' },
        ],
        isUnranked: true,
      },
    ],
    isDesign: true,
    words: 'verification, quality gate, inspection',
    help: 'Where work is reviewed as a whole. Rejected work is redone once and then accepted.',
    default: 'never',
    options: [
      { value: 'never', label: 'No review' },
      { value: 'end', label: 'At the end', help: 'Rejected work returns to the first agent.' },
      {
        value: 'handover',
        label: 'At every handoff',
        help: 'Rejected work returns to its author.',
      },
    ],
    live: true,
    when: { key: 'tests', is: [false] },
  }),
  reader: choice<Reviewer>({
    label: 'Reviewer',
    words: 'critic, self-critique, verifier, LLM as a judge',
    help: 'Who reviews the work.',
    default: 'colleague',
    options: [
      { value: 'author', label: 'The author' },
      { value: 'colleague', label: 'Another agent' },
      { value: 'tests', label: 'Tests', help: 'They run only at the review point and cost nothing.' },
    ],
    live: true,
    when: { key: 'checks', is: ['end', 'handover'] },
  }),
  ...reviewParams,
  ownCatches: { ...soloParams.ownCatches, when: { key: 'reader', is: ['author'] } },
};

export type PipelineValues = TeamValues & {
  checks: ReviewPoint;
  reader: Reviewer;
  /** The probabilities that another agent rejects wrong work and correct work. */
  catches: number;
  falseAlarms: number;
  /** The share of `catches` that an author reaches on its own work. */
  ownCatches: number;
};

/**
 * Starts a review of the unreviewed steps up to `lastStep`, if one is due and the redo that it may request is
 * affordable. Returns whether it started.
 */
export function startStageReview(
  team: Team<PipelineValues>,
  group: Group,
  author: number,
  lastStep: number,
  isLastStage: boolean,
): boolean {
  const { host, values, run } = team;
  const { checks: reviewPoint, reader: reviewerKind } = team.designValues;
  const isDue = reviewPoint === 'handover' || (reviewPoint === 'end' && isLastStage);
  if (values.hasTests || !isDue) return false;
  const steps = unreviewedSteps(team, group, lastStep);
  const reviewer = reviewerKind === 'colleague' ? findColleague(team, author) : author;
  if (steps.length === 0 || reviewer === undefined) return false;
  const reviewTurns = reviewerKind === 'tests' ? 0 : values.messageTurns * steps.length;
  const tokens = reviewTurns * values.outputTokens;
  const seconds = turnsToSeconds(team, reviewer, reviewTurns);
  const redoTokens = steps.reduce((sum, step) => sum + attemptTokens(team, author, step), 0);
  const redoTurns = steps.reduce((sum, step) => sum + run.task.steps[step].work, 0);
  const totalSeconds = seconds + turnsToSeconds(team, author, redoTurns);
  if (!canAffordExtra(team, group, lastStep, tokens + redoTokens, totalSeconds, redoTokens / steps.length))
    return false;
  startReview(team, group, reviewer, lastStep, tokens, seconds);
  host.log?.followed(reviewer, RULES.stageReview);
  if (reviewer !== author) {
    host.reportDirectMessage(reviewer, author);
    recordMessage(team, { kind: REVIEW, from: author, to: reviewer, steps, seconds });
  }
  scheduleTurnEnd(team, reviewer, seconds);
  return true;
}

/** A rejection at a handoff returns the stage to its author. At the end, it restarts the whole pipeline. */
export function finishStageReview(team: Team<PipelineValues>, group: Group, reviewer: number): void {
  const { host, designValues, run } = team;
  const lastStep = run.reviewing[reviewer];
  run.reviewing[reviewer] = -1;
  const steps = unreviewedSteps(team, group, lastStep);
  group.firstUnreviewed = lastStep + 1;
  const isCorrect = steps.every((step) => mostCommon(group.votes, step) === RIGHT);
  const { detectionRate, falsePositiveRate } = reviewerRates(team);
  const verdict = {
    isRejected: isRejected(host.chance.at(reviewer), isCorrect, detectionRate, falsePositiveRate),
    isByTests: designValues.reader === 'tests',
  };
  for (const step of steps) logVerdict(team, group, reviewer, step, verdict);
  if (verdict.isRejected) reopenSteps(team, group, steps);
}

/** The probabilities that the reviewer rejects wrong work and correct work. */
function reviewerRates({ values, designValues }: Team<PipelineValues>): {
  detectionRate: number;
  falsePositiveRate: number;
} {
  const { reader: reviewerKind, catches, ownCatches, falseAlarms } = designValues;
  if (reviewerKind === 'tests')
    return { detectionRate: values.testDetectionRate, falsePositiveRate: values.testFalsePositiveRate };
  const detectionRate = reviewerKind === 'author' ? catches * ownCatches : catches;
  return { detectionRate, falsePositiveRate: falseAlarms };
}

/** Discards the results of rejected steps and queues the steps again. */
function reopenSteps(team: Team<PipelineValues>, group: Group, steps: readonly number[]): void {
  const { host, designValues, run } = team;
  for (const step of steps) {
    clearVotes(group.votes, step);
    group.attemptsStarted[step] = 0;
    group.accepted[step] = 0;
    if (designValues.reader === 'tests') repeatHandoff(team, step);
  }
  const isReady = (step: number) => run.task.steps[step].needs.every((need) => group.accepted[need] === 1);
  group.readyQueue = [...run.task.steps.keys()].filter((step) => group.accepted[step] === 0 && isReady(step));
  // The group's only member is the agent whose stage is running, so this goes back to the first stage.
  if (designValues.checks === 'end') group.members = eligibleAgents(host, run.task).slice(0, 1);
}

const unreviewedSteps = ({ run }: Team, { firstUnreviewed, votes }: Group, lastStep: number): number[] =>
  [...run.task.steps.keys()].filter(
    (step) => step >= firstUnreviewed && step <= lastStep && mostCommon(votes, step) !== OPEN,
  );

/** The next agent in the pipeline or, for the last agent, the previous one. */
function findColleague({ host, run }: Team, author: number): number | undefined {
  const agents = eligibleAgents(host, run.task);
  return agents.find((agent) => agent > author) ?? agents.findLast((agent) => agent < author);
}

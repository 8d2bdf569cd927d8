/** The experiments that bear out what the lesson "Design a team" states, by the step's title. */
import { expect } from 'vitest';
import { teamTalk } from '../../../src/content/examples/designATeam.ts';
import { findLargestLoss, groupUses } from '../../../src/engine/contract/timeUses.ts';
import { listUses, metricOf } from '../../../src/engine/modules/environments/workloads/learningTeam/time.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { designATeam } from '../../../src/teaching/lessons/library/designATeam.ts';
import type { Probe } from './helpers.ts';

const ROLES = 'environment.roles';
const RULE = 'environment.rule';
const MODELS = 'environment.models';
const OVERLAP = 'environment.overlap';
const above = (value: number, bound: number): void => expect(value).toBeGreaterThan(bound);
const below = (value: number, bound: number): void => expect(value).toBeLessThan(bound);
const same = <T>(value: T, expected: T): void => expect(value).toEqual(expected);

type ReadVariant = (metric: string, changes?: object) => number;

/** A statement about a step's solution, which it varies. */
function about(title: string, state: (read: ReadVariant) => void): Record<string, (probe: Probe) => void> {
  const solution = designATeam.lesson.steps.find((step) => step.title === title)?.challenge?.solution?.set;
  return {
    [title]: ({ read }) =>
      state((metric, changes) =>
        read(`environment.${metric}`, { set: { ...solution, ...changes } as Record<string, Value> }),
      ),
  };
}

export const briefStatements = {
  ...about('Where the time goes', (read) => {
    const largestLoss = (changes = {}) =>
      findLargestLoss(groupUses(listUses((use) => read(metricOf(use), changes)))).main.use.heading;
    const specialists = { ...teamTalk.gossip, [ROLES]: 'specialists' };
    same([largestLoss(), largestLoss(teamTalk.gossip)], ['Reading', 'Context']);
    above(read('timeReading'), read('timeSolving'));
    below(read('timeContext', specialists), read('timeContext', teamTalk.gossip) / 2);
    above(read('output', teamTalk.gossip), 1.5 * read('output'));
    above(read('output', specialists), 1.2 * read('output', teamTalk.gossip));
  }),
  ...about('A clinic', (read) => {
    const specialists = { [ROLES]: 'specialists' };
    below(read('output', specialists), 11);
    const slowLead = read('output', { 'environment.briefSeconds': 0.1 });
    below(Math.abs(slowLead / read('output', specialists) - 1), 0.1);
    above(read('timeContext', specialists), 20);
    below(read('timeContext', { ...specialists, [OVERLAP]: 0 }), 5);
    below(read('timeContext'), 5);
    below(read('timeWaiting'), read('timeWaiting', { agents: 32 }) / 3);
    for (const changes of [{ [MODELS]: 'cheap' }, { [MODELS]: 'mixed' }, teamTalk.nobody])
      above(read('failed', changes), 15);
  }),
  ...about('A fraud desk', (read) => {
    const [score, still, honest] = [
      { [RULE]: 'score' },
      { 'environment.changes': false },
      { 'faults.1.enabled': false },
    ];
    const scoring = { ...score, ...teamTalk.hub };
    above(read('timeMisled', scoring), 1.5 * read('timeMisled', teamTalk.hub));
    below(read('timeMisled', { ...scoring, ...still }), read('timeMisled', scoring) / 3);
    above(read('timeGuesses', { [MODELS]: 'cheap' }), 2 * read('timeGuesses'));
    below(read('output', scoring), 0.8 * read('output', teamTalk.hub));
    above(read('output', { ...scoring, 'environment.fading': 0.7 }), 0.85 * read('output', teamTalk.hub));
    const unchecked = { 'environment.checks': false };
    above(read('output'), 1.05 * read('output', unchecked));
    above(read('timeMisled', unchecked), read('timeMisled'));
    above(read('timeMisled', unchecked), read('timeMisled', { ...unchecked, ...honest }));
    below(read('timeContext'), read('timeContext', { [ROLES]: 'generalists' }) / 2);
    above(read('timeWaiting', { [ROLES]: 'orchestrator' }), read('timeWaiting'));
    below(read('output', { [ROLES]: 'orchestrator' }), 17);
  }),
  ...about('A factory', (read) => {
    below(read('timeContext'), 4);
    above(read('timeContext', { [OVERLAP]: 0.75 }), 15);
    below(read('output', { [ROLES]: 'generalists' }), 28);
    below(read('output', { [MODELS]: 'strong', agents: 16 }), read('output') / 2);
    const unprotected = { 'environment.standby': false };
    const wiped = read('timeGuesses', { ...unprotected, ...teamTalk.nobody });
    above(wiped, 1.3 * read('timeGuesses', teamTalk.nobody));
    above(wiped, 1.3 * read('timeGuesses', unprotected));
  }),
  ...about('A video feed', (read) => {
    const specialists = { [ROLES]: 'specialists' };
    above(read('timeWaiting', specialists), 40);
    const backlog = { 'environment.openTasks': 30 };
    above(read('output', { ...specialists, ...backlog }), 1.1 * read('output', backlog));
    below(read('timeWaiting', { ...specialists, 'environment.surges': false }), 20);
    below(read('output', { [ROLES]: 'orchestrator' }), 20);
    same(read('timeWaiting'), 0);
    above(read('timeReading', teamTalk.everyone), 40);
    below(read('timeReading'), 15);
  }),
};

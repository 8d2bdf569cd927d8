import { describe, expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { tweak } from '../../app/playground/tweaks.ts';
import { tweakNamed } from '../../tweaks/tweaks.ts';
import { expectClaims, explainCard, listHeadlines, openCard, type Said } from './shipped.ts';

const TOGETHER = 'environment.correlationScale';
const CATCHES = 'architecture.testCatches';
const OVERLOOK = 'architecture.overlook';
const LOSS = 'architecture.stateLoss';
const OVERLOOKED = 'architecture.failedByOverlooked';
const STATE_LOST = 'architecture.failedByStateLost';
const WRONG = 'architecture.failedByError';
/** A larger gap, in percentage points, is never called a tie or the end of a lead. */
const CLEAR_GAP = 12;

type Claims = Parameters<typeof expectClaims>[1];

const gap = ({ mean }: Said, size?: number): number => mean(0, size) - mean(1, size);
const gapWith = ({ meanWith }: Said, values: ByPath): number => meanWith(0, values) - meanWith(1, values);
/** A stop that a headline gives in percent, or in words if it is 0. */
const stopOf = (percent: number): number => (Number.isNaN(percent) ? 0 : percent / 100);

/** The verdicts on two designs: here, at another size, and at another stop of the deciding slider. */
function listVerdicts(first: string, second: string, path: string): Claims {
  const condition = String.raw`[Ii]f (?:\D*(\d+)%)?[^,]*`;
  const along = (said: Said, percent: number) => gapWith(said, { [path]: stopOf(percent) });
  return [
    [new RegExp(`^The ${first} wins`), (said) => gap(said) > 0],
    [new RegExp(`^The ${second} wins`), (said) => gap(said) < 0],
    [/equally well|too close/, (said) => Math.abs(gap(said)) < CLEAR_GAP && !/^[^.]*wins/.test(said.text)],
    [new RegExp(String.raw`With (\d+) agents?, the ${first} wins`), (said, size) => gap(said, size) > 0],
    [new RegExp(String.raw`With (\d+) agents?, the ${second} wins`), (said, size) => gap(said, size) < 0],
    [new RegExp(`${condition}, the ${first} wins`), (said, percent) => along(said, percent) > 0],
    [new RegExp(`${condition}, the ${second} wins`), (said, percent) => along(said, percent) < 0],
    [new RegExp(`${condition}, neither`), (said, percent) => Math.abs(along(said, percent)) < CLEAR_GAP],
  ];
}

/** Whether a kind of failure makes up most of the gap between the designs. */
const explains = (failure: string) => (said: Said) =>
  (said.metric(1, failure) - said.metric(0, failure)) / gap(said) > 0.5;

async function winnersAlong(id: string, path: string, values?: ByPath) {
  const { verdicts } = (await openCard(id)).trackOf(path, values);
  return verdicts.map((verdict) => (verdict?.kind === 'winner' ? verdict.line : 'none'));
}

describe('votes-level-off', () => {
  it('says how many votes are enough, and why', async () => {
    expectClaims(await listHeadlines('votes-level-off'), [
      [/^About (\d+) votes/, ({ mean }, n) => mean(0, 64) - mean(0, n) < 2.5 && mean(0, 64) > mean(0, n / 2)],
      [/^One vote is enough/, ({ mean }) => mean(0, 64) - mean(0, 1) < 2.5],
      [/^A vote of (\d+) solves nearly/, ({ mean }, n) => mean(0, n) >= 97 && mean(0, n / 2) < 97],
      [/independent/, ({ values }) => values[TOGETHER] === 0],
      [
        /same mistakes/,
        ({ mean, metric, values }) =>
          values[TOGETHER] !== 0 && metric(0, 'architecture.sharedMistakes', 64) > (100 - mean(0, 64)) / 2,
      ],
    ]);
  });

  it('draws the real model’s votes only at its measured correlation', async () => {
    const hasRecord = async (name: string) => {
      const document = tweakNamed(name);
      return (await runnerFor(document).setUp(document)).variants[0].along.recorded !== undefined;
    };
    expect(await hasRecord('votes-level-off')).toBe(true);
    expect(await hasRecord(`votes-level-off ${TOGETHER}=0.5`)).toBe(false);
  });
});

describe('finding-and-choosing', () => {
  it('names the winner, and its cause', async () => {
    const saved = ({ metric }: Said) =>
      metric(0, 'architecture.votesCorrected') - metric(0, 'architecture.votesSpoiled');
    expectClaims(await listHeadlines('finding-and-choosing'), [
      ...listVerdicts('checker', 'vote', CATCHES),
      [/saves right answers/, (said) => saved(said) > 0],
      [/spoils more/, (said) => saved(said) < 0],
    ]);
  });

  it('needs a checker that is better than chance', async () => {
    const winners = await winnersAlong('finding-and-choosing', CATCHES);
    expect([winners[1], winners[4]]).toEqual(['none', 0]);
    // At 20% the checker rejects right and wrong answers alike, and below that it does harm.
    const ofMany = await winnersAlong('finding-and-choosing', CATCHES, { agents: 64 });
    expect([ofMany[0], ofMany[1], ofMany[4]]).toEqual([1, 'none', 0]);
  });

  it('draws no formula for a perfect checker against the detection rate', async () => {
    const perfect = tweak(tweakNamed(`finding-and-choosing ${CATCHES}=1`), 'architecture.testAlarms', 0);
    const formulaAgainst = async (against: string) => {
      const document = { ...perfect, view: { ...perfect.view, scaling: { against } } };
      return (await runnerFor(document).setUp(document)).variants[0].along.formula?.label;
    };
    expect(await formulaAgainst('agents')).toBe('the formula for pass@N');
    expect(await formulaAgainst(CATCHES)).toBeUndefined();
  });
});

describe('team-designs', () => {
  it('names the winner, its cause and its price, for every design', async () => {
    const tokens = ({ metric }: Said) => metric(0, 'environment.tokens') / metric(1, 'environment.tokens');
    expectClaims(await listHeadlines('team-designs'), [
      ...listVerdicts('team', 'single agent', OVERLOOK),
      [/overlooks fewer/, explains(OVERLOOKED)],
      [/loses track/, explains(STATE_LOST)],
      [/fewer parts wrong/, explains(WRONG)],
      [/([\d.]+) times the tokens/, (said, ratio) => Math.abs(tokens(said) - ratio) <= 0.05],
    ]);
  }, 120_000);

  it('owes the team’s lead to overlooking, and to a task that divides', async () => {
    const byOverlooking = await winnersAlong('team-designs', OVERLOOK);
    expect([byOverlooking[0], byOverlooking[4]]).toEqual(['none', 0]);
    const byDivision = await winnersAlong('team-designs', 'environment.parallelShare');
    expect([byDivision[0], byDivision[4]]).toEqual([1, 0]);
  });
});

describe('sequential-task', () => {
  it('names the winner, and its cause', async () => {
    const readsLess = ({ metric }: Said) =>
      metric(0, 'architecture.inputTokens') < metric(1, 'architecture.inputTokens');
    expectClaims(await listHeadlines('sequential-task'), [
      ...listVerdicts('team', 'single agent', LOSS),
      [/loses track/, explains(STATE_LOST)],
      [/needs a longer task/, (said) => Math.abs(gapWith(said, { [LOSS]: 0 })) < CLEAR_GAP],
      [/needs a longer task/, (said) => gapWith(said, { [LOSS]: 0, 'environment.steps': 30 }) > 5],
      [/keep in mind/, (said) => explains(WRONG)(said) && readsLess(said)],
    ]);
  });

  it('ends one agent’s lead with reliable handoffs, and reverses it on a long task', async () => {
    const byLoss = await winnersAlong('sequential-task', LOSS);
    expect([byLoss[0], byLoss[5]]).toEqual(['none', 1]);
    expect((await winnersAlong('sequential-task', 'environment.steps', { [LOSS]: 0 })).at(-1)).toBe(0);
  });
});

it.each<[string, RegExp]>([
  ['votes-level-off', /someone is right on (89|90|91)% of tasks, and the vote on 70%/],
  ['finding-and-choosing', /corrects the vote on \d+% of tasks, and spoils it on \d%/],
  ['team-designs', /single agent fails 3\d% of tasks that way, and the team 0%/],
  ['sequential-task', /team fails [45]\d% of tasks at a handoff/],
])('“Why?” on %s gives the figures of its cause', async (id, cause) => {
  expect(await explainCard(id)).toMatch(cause);
});

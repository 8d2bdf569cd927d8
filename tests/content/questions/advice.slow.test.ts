import { mean, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { relateSeeds } from '../../../src/analysis/statistics/relation.ts';
import {
  describeDependence,
  describeRecommendation,
  type Pair,
} from '../../../src/content/advisor/headToHead.ts';
import {
  type Candidate,
  explainWastedBudget,
  paretoFront,
  recommend,
  type TradeOff,
} from '../../../src/content/advisor/recommend.ts';
import shipped from '../../../src/content/advisor/samples.json';
import {
  advisorStudy,
  choiceStudy,
  firstSeedOf,
  reportStudy,
  shippedTasks,
} from '../../../src/content/advisor/study.ts';
import { computeSamples } from '../../../src/node/tools/computeSamples.ts';
import type { Sample } from '../../../src/analysis/studies/sweep/sweep.ts';
import { type AdvisorInputs, defaultInputs } from '../../../src/content/questions/advisor/inputs.ts';
import { type Advice, advise, listChosen, withFreshResults } from '../../../src/content/advisor/advice.ts';
import {
  formatAdvisorLink,
  losslessStudy,
  parseAdvisorLink,
  withOverlook,
} from '../../../src/app/questions/advisor/store/advisor.ts';

/** Its 20 seeds scatter evenly around `success`, so that the 95% interval is about `margin` to either side. */
const design = (success: number, minutes: number, dollars: number, margin = 0): TradeOff => ({
  success,
  minutes,
  dollars,
  outcomes: range(1, 11).flatMap((k) =>
    [3, -3].map((size) => success + size * margin * Math.sin(k * success)),
  ),
});

describe('the recommendation', () => {
  it('is never dominated', () => {
    const pair = design(90, 43, 1.84);
    const cheap = design(60, 60, 1);
    const costly = design(90.5, 40, 5);
    const all = [design(89, 60, 1.89), design(90, 50, 1.84), pair, cheap, costly];
    expect(paretoFront(all)).toEqual([pair, cheap, costly]);
    expect(recommend(all)).toBe(pair);
    expect(recommend([])).toBeUndefined();
  });

  it('pays for a lead only if the Playground would name it', () => {
    const cheap = design(90, 1, 1);
    const withGains = (gains: number[]): TradeOff => ({
      ...design(90 + mean(gains)!, 1, 2),
      outcomes: cheap.outcomes.map((one, seed) => one + gains[seed % 2]),
    });
    const [steady, noisy] = [withGains([4, 2]), withGains([8, -2])];
    // The noisy lead is outside a plain 95% interval, which does not allow for several comparisons.
    expect(relateSeeds(noisy.outcomes, cheap.outcomes, 2)).toBe('ahead');
    expect([recommend([cheap, steady]), recommend([cheap, noisy])]).toEqual([steady, cheap]);
  });

  it('does not pay for a lead in success that is within noise', () => {
    const fast = design(99.96, 161, 1090, 0.051);
    const all = [
      design(99.97, 683, 1140, 0.036),
      design(99.96, 417, 1060, 0.044),
      design(99.96, 140, 1350, 0.043),
      fast,
      design(99.83, 2110, 1050, 0.074),
    ];
    expect(recommend(all)).toBe(fast);
  });

  it('ranks tied designs by cost per success, not per task', () => {
    const better = design(10, 1, 1.1, 3);
    expect(recommend([design(7, 1, 1, 3), better])).toBe(better);
  });

  it('does not pay for a negligible gain in time', () => {
    const cheap = design(90, 80, 1);
    expect(recommend([design(90, 79.9, 1.04), cheap])).toBe(cheap);
  });
});

describe('one agent against a team', () => {
  const candidate = (id: string, success: number, outOfTokens = 0): Candidate => ({
    ...design(success, 10, 1, 3),
    design: id,
    agents: 1,
    passes: 1,
    margin: 3,
    stepsCorrect: 90,
    stoppedByBudget: 0,
    stoppedByDeadline: 0,
    failures: { 'running out of tokens': outOfTokens },
  });
  const team = (success: number): Candidate => ({ ...candidate('lead', success), agents: 8 });
  const pair = ([first, second]: number[]): Pair => [team(first), candidate('alone', second)];

  it.each([
    [[46, 18], [46, 47], 'rests on overlooked subtasks: with none, 46% against 47%'],
    [[46, 18], [60, 47], 'holds without overlooked subtasks'],
    [[46, 43], [46, 47], 'too close to call, and the best single agent takes $1'],
  ])('at %j, and %j without the fitted loss, says "%s"', (fitted, lossless, text) => {
    expect(describeDependence(pair(fitted), '$1', pair(lossless))).toContain(text);
  });

  it('tests a single agent’s lead without state loss', () => {
    const single = candidate('alone', 44);
    expect(describeDependence([single, team(30)], '$1', [single, team(44)])).toContain('rests on state lost');
    expect(losslessStudy({ inputs: defaultInputs }, [single, team(30)]).designs.lead).toHaveProperty(
      ['architecture.stateLoss'],
      0,
    );
  });

  it('recommends one design, and never rounds up to 100%', () => {
    expect(describeRecommendation(...pair([99.7, 26.2]), '$1')).toBe(
      'Try an orchestrator with 7 workers, at $1 a task: it solves 99.7%, against 26% for the best single agent.',
    );
  });

  it('tests a team’s lead on the runs that the slider gives at 0%', () => {
    const state = { inputs: defaultInputs };
    const {
      talk: _talk,
      apart: _apart,
      vote: _vote,
      ...compared
    } = advisorStudy(withOverlook(state, 0)).designs;
    expect(compared.alone).toHaveProperty(['architecture.overlook'], 0);
    expect(losslessStudy(state, pair([72, 26])).designs).toEqual(compared);
  });

  it.each([undefined, { design: 'hybrid', agents: 8 }, { design: 'stops', agents: 1 }])(
    'keeps the task in a link that selects %j',
    (selected) => {
      const state = withOverlook({ inputs: { ...defaultInputs, tests: false } }, 0.02);
      expect(parseAdvisorLink(formatAdvisorLink(state, selected)).state).toEqual(state);
    },
  );

  it('explains a full budget only where it loses to one try by running out of tokens', () => {
    const explain = (success: number, outOfTokens: number) =>
      explainWastedBudget([candidate('alone', success, outOfTokens), candidate('stops', 40)]);
    expect(explain(0, 45)).toContain('early retries');
    expect([explain(38, 5), explain(60, 5), explain(20, 0)]).toEqual([undefined, undefined, undefined]);
  });
});

describe('the shipped runs', () => {
  it.each([0, 1])('of task %d match the engine (if not, run `npm run generate -- answers`)', (index) => {
    const task = shippedTasks[index];
    const { choice, report } = shipped[index];
    const chosen = listChosen(advise(task.inputs, choice, true));
    const checks = [
      { study: { ...choiceStudy(task), vary: { agents: [4] } }, samples: choice, count: 8 },
      { study: reportStudy(task, chosen), samples: report, count: 2 },
    ];
    for (const { study, samples, count } of checks) {
      const fresh = computeSamples({ ...study, seeds: 2 }, firstSeedOf(study));
      expect(fresh).toHaveLength(count);
      for (const { design: id, at, outcomes } of fresh) {
        const stored = samples.filter((one) => one.design === id);
        expect((stored.find((one) => one.at === at) ?? stored[0]).outcomes.slice(0, 2), id).toEqual(outcomes);
      }
    }
  });

  it('recommend a team only if one agent overlooks subtasks', () => {
    const [fitted, none] = shipped.map(
      ({ choice }) => advise(defaultInputs, choice, true).recommendation?.agents,
    );
    expect(fitted).toBeGreaterThan(1);
    expect(none).toBe(1);
  });

  it('are reported on other seeds than those that chose them', () => {
    const [task] = shippedTasks;
    const chosen = advise(task.inputs, shipped[0].choice, true);
    const report = reportStudy(task, listChosen(chosen));
    expect(firstSeedOf(choiceStudy(task))).toBe(firstSeedOf(report) + report.seeds);
    const shown = listChosen(withFreshResults(chosen, task.inputs, shipped[0].report));
    expect(shown.map(({ design: id }) => id)).toEqual(listChosen(chosen).map(({ design: id }) => id));
    expect(shown.map(({ outcomes }) => outcomes)).toEqual(shipped[0].report.map(({ outcomes }) => outcomes));
    expect(listChosen(withFreshResults(chosen, task.inputs, []))).toEqual([]);
  });

  it('open on a single agent whose passes find what one pass overlooks', () => {
    const advice = advise(defaultInputs, shipped[0].choice, true);
    const single = listChosen(advice).find(({ agents }) => agents === 1);
    const onePass = advice.all.find(({ design: id }) => id === 'alone');
    expect(single?.passes).toBe(3);
    expect(single?.success).toBeGreaterThan(2 * onePass!.success);
  });
});

it.each([
  [1.4, {}],
  [2, { 'passes-2': 2 }],
  [2.5, { restarts: 2 }],
  [4, { 'passes-2': 2, restarts: 3, 'passes-4': 4 }],
])('gives one agent every number of passes within a budget of %d', (passes, expected) => {
  const { designs } = advisorStudy({ inputs: { ...defaultInputs, passes } });
  const counts = Object.entries(designs).map(([id, patch]) => [id, patch['architecture.again']] as const);
  expect(Object.fromEntries(counts.filter(([, count]) => Number(count) > 1))).toEqual(expected);
});

it('does not recommend an orchestrator with one worker for a lead that is too close to call', () => {
  const inputs = { ...defaultInputs, parallel: 20, accuracy: 95, passes: 1.4 };
  const samples = computeSamples({ ...advisorStudy({ inputs }), vary: { agents: [2] } }, 1);
  const { all, recommendation } = advise(inputs, samples, true);
  expect([all[0].design, recommendation?.design]).toEqual(['lead', 'alone']);
});

describe('failing designs', () => {
  const sample = ({ agents = 4, quality = 70, success = 0, deadline = 0, budget = 0 }): Sample => ({
    design: 'lead',
    at: agents,
    outcomes: [success, success],
    means: {
      'environment.stepsRight': quality,
      'environment.turns': 8,
      'environment.tokens': 2000,
      'architecture.inputTokens': 1000,
      'architecture.endedByBell': deadline,
      'architecture.endedByTokens': budget,
    },
  });
  const adviceFor = (samples: Sample[], changes: Partial<AdvisorInputs> = {}): Advice =>
    advise({ ...defaultInputs, ...changes }, samples, true);

  it.each([
    ['80 min deadline stops', { deadline: 100 }, { deadline: 80 }, { deadline: 0 }],
    ['5 min deadline is too short', { quality: 0 }, { deadline: 5 }, { deadline: 0 }],
    ['1.4× token budget', { deadline: 10, budget: 90 }, { passes: 1.4 }, { passes: 2.8 }],
    ['10× token budget', { budget: 90 }, { passes: 10 }, undefined],
    ['70% step accuracy', {}, { accuracy: 70, tests: false }, { tests: true }],
    ['all 200 steps', { deadline: 100 }, { steps: 200, deadline: 80 }, { deadline: 0 }],
  ])('are explained with "%s"', (cause, result, inputs, changes) => {
    const { recommendation, failure } = adviceFor([sample(result)], inputs);
    expect(recommendation).toBeUndefined();
    expect(failure?.cause).toContain(cause);
    expect(failure?.fix?.changes).toEqual(changes);
  });

  it('lose to a design that solves the task', () => {
    const advice = adviceFor([sample({ quality: 90 }), sample({ agents: 6, success: 30 })]);
    expect(advice.recommendation?.agents).toBe(6);
    expect(advice.failure).toBeUndefined();
  });

  it('are not explained while runs are pending', () => {
    expect(advise(defaultInputs, [], false)).toEqual({ all: [] });
  });
});

/** What a workflow's arrows, junctions and ends mean, as the table and the picture change and show it. */
import { describe, expect, it } from 'vitest';
import { withName } from '../../../src/app/playground/editors/roles/store/chain.ts';
import { listNodeFields } from '../../../src/app/playground/editors/roles/store/nodeEdits.ts';
import { withAccuracy, withCheckRates } from '../../../src/app/playground/editors/roles/store/rates.ts';
import type { Workflow } from '../../../src/engine/contract/workflow.ts';
import { listOpenQuestions } from '../../../src/engine/contract/workflowArrows.ts';
import { keepValues } from '../../../src/input/workflow/keptValues.ts';
import {
  scenarioOf,
  scenesAt,
  simulate,
  to,
  workflowOf,
} from '../../engine/modules/environments/workloads/workflow/helpers.ts';
import { importWorkflow } from '../../input/flowchartHelpers.ts';
import { choiceOf, choose, defaults, fieldOf } from './roleHelpers.ts';

const PERFECT = { catches: 1, falseRejections: 0 };
const RUNS = 1000;

const successOf = (workflow: Workflow): number =>
  simulate(workflow, { retry: 'fresh' }, RUNS).filter(({ outcome }) => outcome === 'right').length / RUNS;

const expectSuccess = (workflow: Workflow, share: number): void =>
  expect(Math.abs(successOf(workflow) - share)).toBeLessThan(0.04);

const captionsOf = (workflow: Workflow): string[] =>
  scenesAt(scenarioOf(workflow, 1), 0)[0]
    .edges.filter(({ label, meaning }) => label + meaning)
    .map(({ label, meaning }) => `${label}: ${meaning}`);

const review = workflowOf({
  Write: { next: to('Review') },
  Review: {
    ask: ['rejection'],
    next: [
      { to: ['Publish'], label: 'green' },
      { to: ['Write'], label: 'amber', atMost: 2 },
    ],
  },
  Publish: { instant: true },
});
const rate = (workflow: Workflow): Workflow =>
  withCheckRates(withAccuracy(workflow, 'Write', 0.5), 'Review', PERFECT);
const answered = choose(rate(review), 'Review', 'Arrow for rejections', '“amber” to Write', false);

describe('a rate', () => {
  it('changes no arrow, and brings the open question', () => {
    expect(listOpenQuestions(review)).toEqual([]);
    expect(rate(review).nodes.Review.next).toEqual(review.nodes.Review.next);
    expect(listOpenQuestions(rate(review))).toEqual([{ node: 'Review', topic: 'rejection' }]);
  });

  it('adds an arrow only on request, which can be removed again', () => {
    const chain = rate(workflowOf({ Write: { next: to('Review') }, Review: {} }));
    expect(chain.nodes.Review.next).toBeUndefined();
    const looped = choose(chain, 'Review', 'Arrow for rejections', 'A new one, back to Write', false);
    expectSuccess(looped, 0.875);
    expectSuccess(choose(looped, 'Review', 'To Write is taken', 'Remove', false), 0.5);
    expect(listOpenQuestions(choose(chain, 'Review', 'Arrow for rejections', 'None'))).toEqual([]);
  });
});

describe('an arrow', () => {
  it('keeps the chart’s label beside its meaning, also through a new name', () => {
    expect(captionsOf(review)).toEqual(['green: 50%', 'amber: 50%, at most 2×']);
    expect(listOpenQuestions(answered)).toEqual([]);
    expect(captionsOf(withName(answered, 'Write', 'Draft'))).toEqual([
      'green: if approved',
      'amber: if rejected, at most 2×',
    ]);
    expectSuccess(answered, 0.875);
  });

  it('trades sides with the other arrow of its decision', () => {
    const traded = choose(answered, 'Review', '“green” to Publish is taken', 'If rejected');
    expect(choiceOf(traded, 'Review', '“amber” to Write is taken').chosen).toEqual(['If approved']);
    expectSuccess(traded, 0.125);
  });

  it('goes by a stated chance only until the check has its rates', () => {
    const unrated = fieldOf(withCheckRates(answered, 'Review', {}), 'Review', 'To Write').set('20');
    expect(captionsOf(unrated)).toEqual(['green: if approved, 80%', 'amber: if rejected, 20%, at most 2×']);
    const rated = withCheckRates(unrated, 'Review', PERFECT);
    expect(listNodeFields(rated, 'Review', defaults).map(({ label }) => label)).not.toContain('To Write');
    expectSuccess(rated, 0.875);
  });

  it('keeps its label when all arrows of its node are taken', () => {
    const fork = workflowOf({
      n: {
        next: [
          { to: ['a'], label: 'left' },
          { to: ['b'], label: 'right' },
        ],
      },
      a: {},
      b: {},
    });
    const all = choose(fork, 'n', 'Arrows taken', 'All');
    expect(captionsOf(all)).toEqual(['left: ', 'right: ']);
    expect(captionsOf(choose(all, 'n', 'Arrows taken', 'One'))).toEqual([
      'left: 50%, assumed',
      'right: 50%, assumed',
    ]);
  });
});

it('counts no success on a path that ends as failed', () => {
  const failing = choose(answered, 'Publish', 'Ends as', 'Failed');
  expect(captionsOf(failing)).toContain(': failed');
  expect(successOf(failing)).toBe(0);
});

it('asks what results do where they meet', () => {
  const solver = { accuracy: 0.7, next: to('Merge') };
  const open = workflowOf({
    start: { next: to('a', 'b', 'c') },
    a: solver,
    b: solver,
    c: solver,
    Merge: { instant: true, join: ['a', 'b', 'c'], ask: ['meeting'] },
  });
  expect(choiceOf(open, 'Merge', 'Results that meet').chosen).toEqual([]);
  const [voting, all] = ['The majority decides', 'All must be right'].map((answer) =>
    choose(open, 'Merge', 'Results that meet', answer),
  );
  expect([voting, all].flatMap(listOpenQuestions)).toEqual([]);
  expectSuccess(voting, 0.784);
  expectSuccess(all, 0.343);
});

it('shows in a row the time that divided copies take', () => {
  const timeInRow = (seconds: object | number) =>
    listNodeFields(workflowOf({ a: { copies: 'width', work: 'total', seconds } }), 'a', defaults)
      .filter(({ isInRow }) => isInRow)
      .map(({ label, text }) => `${label} ${text}`);
  expect(timeInRow(1)).toEqual(['Time per call 1']);
  expect(timeInRow({ base: 2, per: { '1/width': 80 } })).toEqual(['Time of the job 80']);
});

describe('a check with two arrows back', () => {
  const SHARING = 'The arrows back count their tries';
  const separate = rate(
    workflowOf({
      Plan: { next: to('Write') },
      Write: { next: to('Review') },
      Review: {
        next: [
          { to: ['end'], ifApproved: true },
          { to: ['Plan'], ifRejected: true, atMost: 1 },
          { to: ['Write'], ifRejected: true, atMost: 1 },
        ],
      },
    }),
  );

  it('gets one counter with one click, and two again with another', () => {
    const shared = choose(separate, 'Review', SHARING, 'Together');
    expectSuccess(separate, 0.875);
    expectSuccess(shared, 0.75);
    expectSuccess(choose(shared, 'Review', SHARING, 'Separately'), 0.875);
  });

  it('keeps separate counters when its chart is pasted again', () => {
    const pasted = importWorkflow(
      'flowchart LR\nPlan --> Write --> Review -->|pass| End\nReview -->|fail: plan| Plan\nReview -->|fail: style| Write',
    );
    expect(choiceOf(pasted, 'Review', SHARING).chosen).toEqual(['Together']);
    const { workflow } = keepValues(pasted, choose(pasted, 'Review', SHARING, 'Separately'));
    expect(choiceOf(workflow, 'Review', SHARING).chosen).toEqual(['Separately']);
  });

  it('has one limit for a shared counter', () => {
    const limitsAfterEdit = (workflow: Workflow) =>
      fieldOf(workflow, 'Review', 'To Plan at most')
        .set('3')
        .nodes.Review.next?.flatMap(({ atMost }) => atMost ?? []);
    expect(limitsAfterEdit(separate)).toEqual([3, 1]);
    expect(limitsAfterEdit(choose(separate, 'Review', SHARING, 'Together'))).toEqual([3, 3]);
  });
});

import { expect, it } from 'vitest';
import type { Workflow } from '../../../../../../src/engine/contract/workflow.ts';
import { run } from '../../../../../../src/node/package/run.ts';
import { scenarioOf, simulate, to, workflowOf } from './helpers.ts';

function listVisits(workflow: Workflow): string {
  const names = Object.keys(workflow.nodes);
  return simulate(workflow)[0]
    .visits.slice(1)
    .map(({ node }) => names[node])
    .join(' ');
}

/** The review sends the work back to only one of the two paths that meet. */
const reentered = workflowOf({
  plan: { next: to('search', 'recall') },
  search: { next: to('rank') },
  recall: { next: to('write') },
  rank: { next: to('write') },
  write: { join: ['recall', 'rank'], next: [{ to: ['search'], p: 1, atMost: 1 }, { to: ['send'] }] },
  send: {},
});

it('a strict join waits for a path that never comes', () => {
  expect(listVisits(reentered)).toBe('plan search recall rank write search rank');
});

it('an inclusive join waits only while a path can still reach it', () => {
  expect(listVisits({ ...reentered, joins: 'inclusive' })).toBe(
    'plan search recall rank write search rank write send',
  );
});

it('an inclusive join waits for another one before it, and may name the start', () => {
  const workflow = workflowOf({
    start: { next: to('a', 'last') },
    a: { next: [{ to: ['b'], p: 0 }, { to: ['first'] }] },
    b: { next: to('first') },
    first: { join: ['a', 'b'], next: to('last') },
    last: { join: ['start', 'first'] },
  });
  expect(listVisits({ ...workflow, joins: 'inclusive' })).toBe('a first last');
});

it('an instant node takes no time, never fails and is no call', () => {
  const workflow = workflowOf({
    store: { instant: true, seconds: 9, input: 500, next: to('write') },
    write: { seconds: 2, input: 100, failure: { p: 0 } },
  });
  const { measures } = run(scenarioOf(workflow, 1, { failureRate: 0.5, limit: 40 }), { seconds: 1000 });
  expect(measures).toMatchObject({
    'environment.seconds': 2,
    'environment.tokens': 100,
    'environment.calls': 1,
    'environment.failed': 0,
  });
});

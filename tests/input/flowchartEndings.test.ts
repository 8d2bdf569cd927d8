/** Which arrows of a chart end a run, and where its loops are bounded. */
import { expect, it } from 'vitest';
import {
  importWorkflow,
  listPaths,
  measure,
  nodesOf,
  outline,
  warningsOf,
  withRates,
} from './flowchartHelpers.ts';

const chart = (...lines: string[]): string => ['flowchart TD', ...lines].join('\n');

it('takes a dotted arrow to an ending instead of the solid ones', () => {
  const stop = 'Plan -.->|by hand| X([Cancelled])';
  expect(outline(chart('Start --> Plan --> Write', stop)).Plan).toBe('Write | Cancelled');
  expect(outline(chart('Start --> Plan --> Write & Draw', stop)).Plan).toBe('Write+Draw | Cancelled');
});

it('takes a dotted arrow within a loop instead of the solid one', () => {
  const text = chart(
    'Start --> Plan --> Draft --> Edit --> Q{Good?}',
    'Q -->|yes| End',
    'Q -->|no| Plan',
    'Plan -.-> Edit',
  );
  expect(outline(text).Plan).toBe('Draft | Edit');
});

it('bounds the loop whose decision states a limit, also inside another loop', () => {
  const routes = outline(
    chart(
      'Start --> Draft --> Q{Polish up to 6x}',
      'Draft -.->|error| Failed',
      'Q -->|rough| Draft',
      'Q -->|smooth| R{Sold?}',
      'R -->|no| Draft',
      'R -->|yes| End',
    ),
  );
  expect(routes['Polish up to 6x']).toBe('Draft ×6 | Sold?');
  expect(routes.Draft).toBe('Polish up to 6x | Failed');
});

it('ends the run with a reply to the entry, unless the chart has another end', () => {
  const lines = ['U([User]) --> G[HTTP gateway] --> Write --> A([Reply]) --> G'];
  expect(outline(chart(...lines)).Reply).toBe('end');
  expect(outline(chart(...lines, 'G -->|closed| Goodbye')).Reply).toContain('HTTP gateway');
});

it('does not follow a subgraph’s arrow from a member that leads to the end', () => {
  const routes = outline(
    chart(
      'subgraph S',
      'Q{Easy?} -->|yes| Shortcut',
      'Q -->|no| Solve',
      'end',
      'S --> Review --> Done',
      'Shortcut --> Done',
    ),
  );
  expect([routes.Shortcut, routes.Solve]).toEqual(['end', 'Review']);
});

it('hands out numbered parts together', () => {
  const text = chart(
    'Lead -->|Part 1| A -->|draft| Lead',
    'Lead -->|Part N| B -->|draft| Lead',
    'Lead -->|book| Print',
  );
  expect(outline(text).Lead).toBe('A+B ×1 | Print');
});

it('reads a dotted arrow back from a decision as no return from a call', () => {
  const text = chart('Start --> Write --> Write & Check', 'Check -->|ok| Publish', 'Check -.-> Write');
  expect(outline(text).Write).toBe('Write ×2 | Check');
});

it('spends no tokens on a pause for a person', () => {
  expect(
    nodesOf(chart('Start --> Write --> R["review: interrupt()"] --> End'))['review: interrupt()'].tool,
  ).toBe(true);
});

it('keeps the steps after a loop inside a loop', () => {
  const text = chart(
    'Start --> Draft --> Lint{Lint}',
    'Lint -->|fails 90%| Mend --> Lint',
    'Lint -->|passes 10%| Judge{Judge}',
    'Judge -->|again 0%| Draft',
    'Judge -->|accept 100%| Sign --> Post --> End',
  );
  expect(listPaths(importWorkflow(text))).toEqual([
    'Draft Lint Judge Sign Post',
    'Draft Lint Mend Lint Judge Sign Post',
    'Draft Lint Mend Lint Mend Lint Judge Sign Post',
  ]);
});

it('runs all the steps after a hexagon', () => {
  const text = chart('H{{Prepare}} --> Soil & Rain & Sun --> Report');
  expect(listPaths(importWorkflow(text))).toEqual(['Prepare Soil Rain Sun Report']);
});

it('says once that queues are not modelled, but not of a workflow in JSON', () => {
  const text = chart('Plan --> Write --> Review');
  expect(warningsOf(text).match(/queues at its steps are not modelled/g)).toHaveLength(1);
  expect(warningsOf(JSON.stringify(importWorkflow(text)))).toBe('');
});

it.each([
  ['at the default limit', ['fail: plan', 'fail: facts', 'fail: style'], 87.5],
  ['without words for a verdict', ['plan', 'facts', 'style'], 87.5],
  ['that state one limit', ['fail, max 4 attempts', 'fail, max 4 attempts', 'fail, max 4 attempts'], 93.75],
])('gives a critic’s three arrows back one counter: %s', (_, labels, success) => {
  const text = chart(
    'Start --> Planner --> Researcher --> Writer --> Critic',
    'Critic -->|pass| End',
    ...['Planner', 'Researcher', 'Writer'].map((name, i) => `Critic -->|${labels[i]}| ${name}`),
  );
  const rates = { Writer: 0.5, Critic: { catches: 1, falseRejections: 0 } };
  // The standard error is at most 0.7 points.
  expect(Math.abs(measure(withRates(importWorkflow(text), rates)).success - success)).toBeLessThan(2);
});

it('gives arrows back with different limits a counter each', () => {
  const { Critic } = nodesOf(
    chart(
      'Start --> Planner --> Writer --> Critic -->|pass| End',
      'Critic -->|reject, max 1 retry| Planner',
      'Critic -->|revise, max 3 retries| Writer',
    ),
  );
  const loops = Critic.next?.filter(({ atMost }) => atMost);
  expect(loops?.map(({ atMost, sharesTries }) => [atMost, sharesTries])).toEqual([
    [1, undefined],
    [3, undefined],
  ]);
});

import { expect, it } from 'vitest';
import { workflowView } from '../../../src/content/documents/workflowView.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { MetricRun } from '../../../src/engine/session/metricRun.ts';
import { stateResult } from '../../../src/app/playground/result/store/sentence.ts';
import { takeSnapshot } from '../../../src/app/playground/result/store/snapshot.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { scenarioWithData } from '../../../src/input/dataScenario.ts';
import { importData } from '../../../src/input/importData.ts';

const imported = (text: string): Scenario => scenarioWithData(importData(text, 'workflow'));

function openingSentence(scenario: Scenario): string {
  const view = workflowView(scenario);
  const { start = 0, duration = 0 } = view;
  const run = new MetricRun(partsOf(scenario), [], { now: () => 0, isLate: () => false });
  const snapshot = takeSnapshot({
    document: { scenario, commands: [], pinned: [], view },
    runs: [{ seeds: [atOnce(run.advance(start, Infinity))] }],
    time: start,
    horizon: duration,
  });
  return stateResult(describeCatalog(), snapshot) ?? '';
}

it('opens a flowchart after enough runs for a mean, without a cost or a width', () => {
  const scenario = imported('graph TD\na --> b{Done?}\nb -->|no| a\nb -->|yes| c');
  expect(openingSentence(scenario)).toMatch(/^Runs average [^$]*$/);
  expect(workflowView(scenario).controls).not.toContain('agents');
});

it('shows the cost if every node with tokens has a price', () => {
  const price = { input: 2, output: 10 };
  const withSecond = (b: object): Scenario =>
    imported(
      JSON.stringify({
        nodes: {
          start: { next: [{ to: ['a'] }] },
          a: { seconds: 2, input: 1000, output: 100, price, next: [{ to: ['b'] }] },
          b: { seconds: 1, ...b },
        },
      }),
    );
  expect(openingSentence(withSecond({}))).toContain('and cost $0.003');
  expect(openingSentence(withSecond({ input: 50 }))).toMatch(/^Runs average [^$]*$/);
});

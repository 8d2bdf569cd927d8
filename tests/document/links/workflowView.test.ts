import { expect, it } from 'vitest';
import { workflowView } from '../../../src/document/links/workflowView.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { scenarioWithData } from '../../../src/input/dataScenario.ts';
import { importData } from '../../../src/input/importData.ts';
import { thisRunOf } from '../../../src/node/generate/headlines.ts';

const imported = (text: string): Scenario => scenarioWithData(importData(text, 'workflow'));

async function openingSentence(scenario: Scenario): Promise<string> {
  const view = workflowView(scenario);
  return (await thisRunOf({ scenario, commands: [], pinned: [], view }, view.start)).text;
}

it('opens a flowchart after enough runs for a mean, without a cost or a width', async () => {
  const scenario = imported('graph TD\na --> b{Done?}\nb -->|no| a\nb -->|yes| c');
  expect(await openingSentence(scenario)).toMatch(/^By the end of this run, runs average [^$]*$/);
  expect(workflowView(scenario).controls).not.toContain('agents');
});

it('shows the cost if every node with tokens has a price', async () => {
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
  expect(await openingSentence(withSecond({}))).toContain('and cost $0.003');
  expect(await openingSentence(withSecond({ input: 50 }))).toMatch(
    /^By the end of this run, runs average [^$]*$/,
  );
});

import { expect, it } from 'vitest';
import { learnWorkflow } from '../../../../src/node/package/workflow.ts';
import { parseTraces } from '../../../../src/extras/traces/read.ts';
import { readPilot } from '../../../../src/extras/traces/workflow/pilot.ts';
import { graphRunsText, type Steps } from './graphRuns.ts';

type Timing = (input: number, output: number, calls: number, width: number) => number;

const alone = (input: number, output: number): number => 0.2 + input / 1000 + output / 100;
const shared = (input: number, output: number, calls: number): number =>
  alone(input, output) + (calls - 1) * (input / 1000 + output / 500);

/** One file per width, each run with other lengths. */
function record(timing: Timing, planner = 'gpt-4o-mini') {
  const files = [1, 2, 4].map((copies) => {
    const runs = Array.from({ length: 7 }, (_, run): Steps => {
      const [input, output] = [100 + 30 * ((3 * run) % 7), 70 + 10 * run];
      return [
        [{ node: 'plan', model: planner, input: 50, output: 20, seconds: timing(50, 20, 1, copies) }],
        [{ node: 'work', copies, input, output, seconds: timing(input, output, copies, copies) }],
      ];
    });
    return { name: `width-${copies}.jsonl`, content: graphRunsText(runs, 100 * copies) };
  });
  return parseTraces(files);
}

it('learns the law of a shared server, predicts with it and saves it', () => {
  const { server, prediction, warnings, scenario } = learnWorkflow(record(shared), { width: 16 });
  expect(server).toMatchObject({ prefillMs: 1, stepMs: 10, slowdownMs: 2, measuredCalls: 4 });
  expect(scenario.environment).toMatchObject({ server: 'custom', ...server });
  expect(Math.abs(prediction.medianSeconds.value / (0.45 + shared(190, 100, 16)) - 1)).toBeLessThan(0.1);
  expect(warnings).toEqual([expect.stringMatching(/slow each other.*KV cache/)]);
});

it('takes neither independent calls nor one slow recording for sharing', () => {
  const slowSpell: Timing = (input, output, _calls, width) => alone(input, output) * (width === 4 ? 1.3 : 1);
  expect(readPilot(record(alone).traces)).toMatchObject({ server: undefined, warnings: [] });
  expect(readPilot(record(slowSpell).traces)).toMatchObject({ server: undefined, warnings: [] });
});

it('does not take a node that is slower at every width for sharing', () => {
  const byNode: Timing = (input) => (input === 50 ? 1 : 2);
  expect(readPilot(record(byNode).traces)).toMatchObject({ server: undefined, warnings: [] });
});

it('predicts no other width if one model among several is slowed', () => {
  const { server, warnings } = learnWorkflow(record(shared, 'gpt-4o'));
  expect(server).toBeUndefined();
  expect(warnings.join()).toMatch(/gpt-4o-mini slow each other.*leaves this out/);
  expect(() => learnWorkflow(record(shared, 'gpt-4o'), { width: 16 })).toThrow('expected a recorded one');
});

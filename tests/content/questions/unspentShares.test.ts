import { expect, it } from 'vitest';
import { advisorQuestion } from '../../../src/content/advisor/question.ts';
import { type Candidate, listCandidates } from '../../../src/content/advisor/recommend.ts';
import { explainUnspentShares } from '../../../src/content/advisor/unspentShares.ts';
import { loadLink } from '../../../src/content/documents/load.ts';
import { defaultInputs, formatInputs } from '../../../src/content/questions/advisor/inputs.ts';
import { runTasks } from '../../../src/evidence/paper/runTasks.ts';

function simulate(design: string, passes: number) {
  const inputs = { ...defaultInputs, accuracy: 70, spread: 0.45, passes };
  const samples = [12, 16, 24].map((at) => {
    const { scenario } = loadLink(
      `my-task?task=${formatInputs(inputs)}&agents=${at}&side=${design}`,
    ).document;
    const runs = [1, 2, 3, 4, 5, 6].map((seed) => runTasks(scenario, 50, seed));
    return { design, at, outcomes: runs.map((run) => run['environment.allRight']), means: runs[0] };
  });
  return listCandidates(advisorQuestion(inputs), samples, inputs);
}

const explain = (all: Candidate[]): string[] => all.flatMap((team) => explainUnspentShares(team, all) ?? []);

it.each(['vote', 'apart'])('explains the dip of %s at 16 agents, whose shares pay for no retry', (design) => {
  const all = simulate(design, defaultInputs.passes);
  expect(explain(all)).toEqual([
    expect.stringMatching(/16 agents” .* where 12 agents .* use (19|20|21)% fewer tokens/),
  ]);
  expect(explain(all.map((team) => ({ ...team, stoppedByBudget: 0 })))).toEqual([]);
});

it('finds no dip once the shares pay for retries', () => {
  expect(explain(simulate('vote', 3))).toEqual([]);
});

import { expect, it } from 'vitest';
import { loadLink } from '../../../src/document/links/load.ts';
import { TEAM_BUDGET } from '../../../src/content/advisor/teamScenario.ts';
import { SUCCESS } from '../../../src/content/questions/architecture/comparison.ts';
import { computeCoordination } from '../../../src/content/questions/architecture/coordination.ts';
import { publishedCoordination, teamIds } from '../../../src/content/questions/architecture/paper.ts';
import { results } from '../../../src/extras/evidence/page/store/results.ts';

it('a link runs the design and the task that it names', () => {
  const { scenario, pinned } = loadLink(
    '#architecture?parallel=0.6&design=hybrid&baseline=retrying',
  ).document;
  expect(scenario).toMatchObject({ architecture: { id: 'hybrid' }, environment: { parallelShare: 0.6 } });
  expect(pinned).toMatchObject([{ label: 'Single agent (full budget)', scenario: { agents: 1 } }]);
});

it('rejects an invalid link by its key', () => {
  expect(() => loadLink('architecture?success=2')).toThrow('success: 2; expected a number from 0.1 to 0.9');
});

it('the full-budget baseline has the tokens of the most expensive team', () => {
  const tokens = Object.values(results.benchmarks).flatMap((designs) =>
    teamIds.map((id) => designs[id]['environment.tokens']),
  );
  expect(Math.round(Math.max(...tokens) / 1000)).toBe(TEAM_BUDGET);
});

it('the paper’s turns and success give its overhead and efficiency', () => {
  const { overhead, efficiency } = computeCoordination(
    { 'architecture.agentTurns': 11.4, [SUCCESS]: 37 },
    { 'architecture.agentTurns': 7.2, [SUCCESS]: 46.6 },
  );
  expect(overhead).toBeCloseTo(publishedCoordination.independent.overhead, 0);
  expect(efficiency).toBeCloseTo(publishedCoordination.independent.efficiency, 3);
});

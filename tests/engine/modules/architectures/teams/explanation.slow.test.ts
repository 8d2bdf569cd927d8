import { expect, it } from 'vitest';
import type { MatrixScene } from '../../../../../src/engine/contract/scene.ts';
import { TEAM_DESIGNS, type TeamOverrides, teamScenario } from '../../../../helpers/teams.ts';
import { drive } from '../../../../app/session/helpers.ts';

function run(design: string, overrides: TeamOverrides) {
  const { data, seek } = drive(teamScenario(design, overrides));
  seek(1000);
  return data;
}

/** The settings that turn on each design's optional mechanisms. */
const options: Record<string, object> = {
  single: { tries: 'reading' },
  chain: { checks: 'handover', tries: 'all', budget: 100 },
  independent: { tests: true },
  pool: { tests: true, signOffSeconds: 1 },
};

it.each(TEAM_DESIGNS)('%s follows every rule that it lists', (design) => {
  const architecture = { tests: false, budget: 1000, ...options[design] };
  const { recording, ruleActivity } = run(design, { architecture, environment: { limit: 6 } });
  const rules = recording.rules?.find(({ path }) => path === 'architecture')?.rules ?? [];
  expect(rules.length).toBeGreaterThanOrEqual(5);
  expect(rules.filter(({ index }) => !ruleActivity?.latest[index])).toEqual([]);
});

const findMatrix = (design: string, overrides: TeamOverrides, label: string) => {
  const data = run(design, overrides);
  const scene = data.scenesAt(1000).find((one): one is MatrixScene => one.label === label);
  return { rows: scene?.rows ?? [], correct: data.metricAt('environment.stepsRight', 1000) };
};

it('the vote row has the accuracy of the submitted answers, and agents that always agree share one row', () => {
  const vote = (correlation: number) =>
    findMatrix(
      'independent',
      {
        environment: { steps: 1, difficulty: 0.55 },
        architecture: { voting: 'alike', tests: false, correlation },
      },
      'Votes',
    );
  const countPatterns = ({ rows }: ReturnType<typeof vote>) =>
    new Set(rows.map(({ cells }) => cells.map((cell) => cell?.text ?? cell?.style?.glyph).join())).size;
  const independent = vote(0);
  // A percentage here would cover another window than the result above the grid.
  expect(independent.rows.filter(({ note }) => note)).toEqual([]);
  expect(countPatterns(independent)).toBeGreaterThan(3);
  expect(vote(1).rows.map(({ label }) => label)).toEqual(['Answer']);
  // A mistake is pale exactly if the group was right in spite of it.
  const mistakes = independent.rows[0].cells.flatMap((cell, task) =>
    cell?.style?.colour === 'wrong'
      ? [[cell.style.pale, independent.rows.at(-1)?.cells[task]?.style?.colour].join()]
      : [],
  );
  expect(new Set(mistakes)).toEqual(new Set(['true,blue', ',wrong']));
});

it('the votes on a benchmark mark the hard tasks, and name the models of a cascade', () => {
  const rowsOf = (agents: number, environment: object, architecture = {}) => {
    const scenario = teamScenario('sampling', { agents, architecture });
    const { data, seek } = drive({ ...scenario, environment: { id: 'attempts', ...environment } });
    seek(300);
    return data.scenesAt(300).find((one): one is MatrixScene => one.label === 'Votes')?.rows ?? [];
  };
  const [hard] = rowsOf(3, {});
  expect(hard.label).toBe('Hard tasks');
  expect(hard.cells.filter(Boolean).length).toBeGreaterThan(hard.cells.length / 4);
  expect(rowsOf(3, { equalTasks: true })[0].cells.filter(Boolean)).toEqual([]);
  expect(rowsOf(1, { model: 'strong' }).map(({ label }) => label)).toEqual(['Hard tasks', 'Strong 0']);
  const cascade = rowsOf(3, {}, { strategy: 'cascade' });
  expect(cascade[2].cells.map((cell) => cell?.style?.label)).toContain('Not asked');
  expect(cascade.map(({ label }) => label)).toEqual(['Cheap 0', 'Cheap 1', 'Strong 2', 'Submitted']);
  // Two voters either agree or tie.
  const [, first, second, vote] = rowsOf(2, { preset: 'custom', accuracy: 0.5, correlation: 0 });
  const agreements = first.cells.map(
    (cell, task) => JSON.stringify(cell) === JSON.stringify(second.cells[task]),
  );
  expect(agreements).toContain(false);
  expect(vote.cells.map((cell) => cell?.mark === undefined)).toEqual(agreements);
});

import { mean } from 'd3';
import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { exampleVersions } from '../../../src/document/links/exampleVersions.ts';
import { loadJson } from '../../../src/document/links/load.ts';
import { teamTasks } from '../../../src/content/measuredTeams/tasks.ts';
import { benchmarks } from '../../../src/content/questions/architecture/paper.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { runTasks } from '../../../src/extras/evidence/paper/runTasks.ts';
import { isUnfitted, markRealTeam, realTeamOf } from '../../../src/findings/curves/realTeams.ts';
import { applySettings, headingOf } from '../../../src/document/presentation.ts';
import { reviseDocument, swapDesign } from '../../../src/document/revise.ts';
import { headlineOf as computeHeadline } from '../../../src/node/generate/headlines.ts';
import { catalog, findExample, tweak } from '../../app/playground/tweaks.ts';
import { drive } from '../../app/session/helpers.ts';
import { tick } from '../../findings/compare/lists.ts';
import { read } from '../../helpers/source.ts';
import { openCard } from '../cards/shipped.ts';
import { sampled } from '../../helpers/sample.ts';

const { document: card } = findExample('team-designs');
const designs = [
  { design: 'independent', agents: 3, column: 1 },
  { design: 'decentralized', agents: 3, column: 2 },
  { design: 'centralized', agents: 4, column: 3 },
  { design: 'hybrid', agents: 4, column: 4 },
];

/** Success in percent: of one agent, and then of each design. */
const figures: Record<string, { measured: number[]; simulated: number[] }> = {
  'Financial research': { measured: [34.9, 54.7, 60.9, 63.1, 60.4], simulated: [35, 56, 55, 57, 68] },
  'Web search': { measured: [31.8, 20.6, 34.7, 31.8, 33.6], simulated: [32, 19, 30, 33, 40] },
  'Office tasks': { measured: [62.9, 55.7, 66.4, 62.1, 62.1], simulated: [64, 51, 54, 57, 64] },
  Planning: { measured: [56.8, 17, 33.3, 28.2, 34.6], simulated: [57, 20, 29, 28, 36] },
  'Fixing bugs': { measured: [48.8, 42.5, 45.6, 47.5, 48.1], simulated: [49, 40, 46, 49, 57] },
  'Shell tasks': { measured: [31.3, 33.1, 29.4, 25, 27.5], simulated: [31, 7, 18, 19, 26] },
};

/** Every other interval includes zero. */
const clearChanges: Partial<Record<string, string>> = {
  'Financial research decentralized': 'gained 26 points on this task, a rare result',
  'Financial research centralized': 'gained 28 points on this task, a rare result',
  'Financial research hybrid': 'gained 26 points on this task, a rare result',
  'Web search independent': 'lost 11 points on this task',
  'Planning independent': 'lost 40 points on this task',
  'Planning decentralized': 'lost 24 points on this task',
  'Planning centralized': 'lost 29 points on this task',
  'Planning hybrid': 'lost 22 points on this task',
};

function choose(task: (typeof teamTasks)[number], { design, agents } = designs[2]): PlaygroundDocument {
  const swapped = reviseDocument(catalog, card, swapDesign(catalog, card.scenario, design));
  return reviseDocument(catalog, swapped, { ...applySettings(swapped.scenario, task), agents });
}

const simulate = (scenario: Scenario): number => runTasks(scenario, 4000, 1)['environment.allRight'];
const { runner, setup, headlineOf } = await openCard('team-designs');

describe.each(teamTasks)('$label', (task) => {
  const { measured, simulated } = figures[task.label];

  it('has one agent’s figures, and says whether it was fitted', async () => {
    const document = choose(task);
    expect(realTeamOf(catalog, document)?.single.toFixed(1)).toBe(measured[0].toFixed(1));
    expect(Math.abs(simulate(document.pinned[0].scenario) - simulated[0])).toBeLessThanOrEqual(3);
    const isCalibrated = benchmarks.some(({ label }) => label === task.benchmark);
    expect(markRealTeam(await runner.setUp(document))?.basis.includes('not fitted')).toBe(!isCalibrated);
    expect(isUnfitted(catalog, document)).toBe(!isCalibrated);
  });

  const someDesigns = sampled(designs, ({ design }) => `${task.label} ${design}`, 4);
  it.each(someDesigns)('opens with a picture whose share is near the long run’s for $design', (team) => {
    const { start = 0 } = card.view;
    const { seek, data } = drive(choose(task, team).scenario);
    seek(start);
    // Three standard errors of a share of 600 tasks.
    expect(Math.abs(data.metricAt('environment.allRight', start) - simulated[team.column])).toBeLessThan(6);
  });

  it.each(designs)('has the figures and a true headline for $design', async (team) => {
    const document = choose(task, team);
    const planned = await runner.setUp(document);
    const diamond = markRealTeam(planned)?.layers[0].points[0];
    expect([diamond?.x, diamond?.y.toFixed(1)]).toEqual([team.agents, measured[team.column].toFixed(1)]);
    expect(Math.abs(simulate(document.scenario) - simulated[team.column])).toBeLessThanOrEqual(3);

    const [first, second] = headlineOf(planned)!.text.split('. ');
    const lead = simulated[team.column] - simulated[0];
    const verdict = lead > 0 ? 'beats' : 'loses to';
    const allowed = Math.abs(lead) <= 3 ? `${verdict}|does about as well as` : verdict;
    const opening = `In this simulation${task.isFitted ? '' : ', which is not fitted to this task'}`;
    expect(first).toMatch(new RegExp(`^${opening}, a team (${allowed}) (one pass by )?one agent`));
    expect(second).toBe(
      `Real teams ${clearChanges[`${task.label} ${team.design}`] ?? 'showed no clear change here'}.`,
    );
  });
});

it('misses the unfitted tasks by about 8.2 points, where no change misses by 3.1', () => {
  const cells = teamTasks
    .filter(({ isFitted }) => !isFitted)
    .flatMap((task) => designs.map((team) => choose(task, team)));
  const results = cells.map((one) => ({ ...realTeamOf(catalog, one)!, simulated: simulate(one.scenario) }));
  expect(mean(results, ({ team, single }) => Math.abs(team - single))).toBeCloseTo(3.1, 1);
  expect(mean(results, ({ team, simulated }) => Math.abs(team - simulated))).toBeCloseTo(8.2, 0);
});

it('says first that it is simulated, also with a fault and in the general words', async () => {
  const withFault = (id: string) => reviseDocument(catalog, card, { ...card.scenario, faults: [{ id }] });
  const harmless = (await computeHeadline(withFault('crash'))).text;
  const harmful = (await computeHeadline(withFault('byzantine'))).text;
  const general = (await computeHeadline(tick(card, 'architecture', 'hybrid'))).text;
  expect(harmless).toMatch(/^In this simulation, /);
  expect(harmful).toMatch(/^Simulated: /);
  expect(general).toMatch(/^Simulated: /);
  expect(harmful + general).not.toContain('Real teams');
});

it('labels the real single agent', () => {
  expect(markRealTeam(setup)?.layers[1]).toMatchObject({
    label: 'Real agent',
    points: [{ x: 1, readout: '35%' }],
  });
});

it('opens with a whisker of 17.1 points', () => {
  const { y, low = NaN, high = NaN } = markRealTeam(setup)!.layers[0].points[0];
  expect([y - low, high - y]).toEqual([expect.closeTo(17.1, 1), expect.closeTo(17.1, 1)]);
});

it.each([
  ['environment.parallelShare', 0.75],
  ['environment.tools', 6],
  ['environment.difficulty', 0.5],
  ['environment.steps', 12],
])('has no measurement once %s is edited', (path, value) => {
  expect(realTeamOf(catalog, tweak(card, path, value))).toBeUndefined();
});

it('keeps the runs and the slider of an earlier link, and claims no measurement for it', () => {
  const { display: _display, ...earlier } = exampleVersions['team-designs']![1].document;
  const { document } = loadJson(earlier);
  expect(document.scenario.environment).toEqual(earlier.scenario.environment);
  expect(document.view.controls).toContain('environment.parallelShare');
  expect(document.display?.formerExample).toBeUndefined();
  expect(realTeamOf(catalog, document)).toBeUndefined();
});

it('suggests a task only to a file that has the menu of tasks', () => {
  const { file } = JSON.parse(read('tests/document/links/corpus/release-0.9/cards.json'))['team-designs'];
  const { document } = loadJson(file);
  expect(document.display?.rows).toBeUndefined();
  expect(headingOf(catalog, document)).toMatchObject({ suggestion: undefined, action: undefined });
  expect(headingOf(catalog, card).suggestion).toBe('set Task to Planning.');
});

it('keeps any document’s presets, and names those that set no parameter of it', () => {
  const withPreset = (set: object) => ({
    ...card,
    example: undefined,
    display: { presets: { label: 'Load', options: [{ label: 'Heavy', set }] } },
  });
  const valid = withPreset({ agents: 9, 'environment.steps': 20 });
  expect(loadJson(valid).document.display).toEqual({ rows: [{ id: 'presets', ...valid.display.presets }] });
  expect(loadJson(withPreset({ 'learner.rate': 1 })).notices.join()).toMatch(/display\.presets/);
});

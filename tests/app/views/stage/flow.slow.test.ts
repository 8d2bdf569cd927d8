import { range, sum } from 'd3';
import { expect, it } from 'vitest';
import { paintStage } from '../../../../src/app/views/stage/draw/stage.ts';
import { examples } from '../../../../src/content/examples/index.ts';
import { planningTask, teamTasks } from '../../../../src/content/measuredTeams/tasks.ts';
import { hasOutcome } from '../../../../src/engine/contract/replay.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { composeStage } from '../../../helpers/stage.ts';
import { drive } from '../../session/helpers.ts';
import { capture, palette } from '../helpers.ts';
import { sampled } from '../../../helpers/sample.ts';

const DESKTOP = { width: 632, height: 484 };
const PHONE = { width: 358, height: 220 };
const DESIGNS = ['independent', 'centralized', 'decentralized', 'hybrid'];
type Settings = Record<string, unknown>;

/** A single agent keeps its design and its size. */
function apply(scenario: Scenario, settings: Settings): Scenario {
  const changed = structuredClone(scenario);
  for (const [path, value] of Object.entries(settings)) {
    if (scenario.agents === 1 && ['agents', 'architecture.id'].includes(path)) continue;
    const [family, key] = path.split('.');
    Object.assign(key ? Reflect.get(changed, family) : changed, { [key ?? family]: value });
  }
  return changed;
}

function open(id: string, settings: Settings = {}, time = 600) {
  const [{ document }] = examples.filter((example) => example.id === id);
  const runs = [document, ...document.pinned].map(({ scenario }) => drive(apply(scenario, settings)));
  for (const { seek } of runs) seek(time);
  return runs;
}

function look(runs: ReturnType<typeof open>, size = DESKTOP) {
  const stage = composeStage(runs, size);
  const drawAt = (time: number) => {
    const { paths, words } = capture((surface) =>
      paintStage(surface, palette, stage.plan, time, stage.statuses),
    );
    return { paths, words };
  };
  return { ...stage, drawAt, text: drawAt(stage.time).words.join(' ') };
}

const cases: [string, Settings][] = [
  ...DESIGNS.flatMap((design) =>
    [...teamTasks.map(({ set }) => set), { agents: 1 }, { agents: 2 }, { agents: 6 }].map(
      (set): [string, Settings] => ['team-designs', { ...set, 'architecture.id': design }],
    ),
  ),
  ['sequential-task', { agents: 1 }],
  ['sequential-task', { agents: 2 }],
  ['sequential-task', { agents: 6, 'environment.steps': 30 }],
  ['specialists', { agents: 2 }],
  ['specialists', { agents: 17, 'architecture.misrouting': 0.5 }],
];

it.each(sampled(cases, (one) => JSON.stringify(one), 5))(
  '%s with %j has every agent, and ends as wide as their shares of the tasks',
  (id, settings) => {
    const runs = open(id, settings, 300);
    for (const size of [DESKTOP, PHONE]) {
      const { plan, statuses, isFlowing, drawAt } = look(runs, size);
      expect(isFlowing).toBe(true);
      expect(drawAt(0.3)).not.toEqual(drawAt(0.6));
      for (const [i, { script, riverWidth, bounds }] of plan.rows.entries()) {
        const { ends, flow } = statuses[i].pane;
        const groups = flow?.groups ?? [];
        expect(new Set(script?.discs.map(({ agent }) => agent))).toEqual(new Set(range(runs[i].data.n)));
        expect(ends).not.toEqual([]);
        for (const { outcome, bar, label } of ends) {
          const tasks = sum(groups, ({ latest, count }) => (hasOutcome(latest, outcome) ? count : 0));
          // An end is the difference of two shares that are rounded to whole percentages.
          expect(Math.abs(bar.height / riverWidth - tasks / sum(groups, ({ count }) => count))).toBeLessThan(
            0.0101,
          );
          expect(label.y + label.height).toBeLessThanOrEqual(bounds.y + bounds.height);
        }
      }
    }
  },
);

it.each<[string, Settings, RegExp, RegExp]>([
  ['team-designs', {}, /saved by a teammate.*One missed it.*overlook a part/, /handoff/],
  ['team-designs', { 'architecture.overlook': 0 }, /get a part wrong/, /teammate|caught|overlook/],
  ['team-designs', planningTask.set, /lost at a handoff/, /teammate|overlook/],
  ['sequential-task', {}, /Lost after part 2.*after part 4.*lost at a handoff/, /teammate/],
  ['sequential-task', { 'architecture.stateLoss': 0 }, /Handoff/, /lost/i],
  ['specialists', {}, /met its expert.*fail at a generalist/, /astray/],
  ['specialists', { 'architecture.misrouting': 0.5 }, /wrong expert.*went astray/, /met its expert/],
])('%s with %j names its cause, and no other', (id, settings, cause, other) => {
  const { text } = look(open(id, settings));
  expect(text).toMatch(cause);
  expect(text).not.toMatch(other);
});

it('draws the same picture after a rewind', () => {
  const runs = open('team-designs');
  const before = look(runs).drawAt(0.5);
  for (const time of [900, 600]) for (const { seek } of runs) seek(time);
  expect(look(runs).drawAt(0.5)).toEqual(before);
});

const isMoving = (run: ReturnType<typeof drive>): boolean =>
  new Set([0.3, 0.6].map((time) => JSON.stringify(look([run]).drawAt(time)))).size > 1;

it('passes no task through a crashed agent of a chain, and flows on without it', () => {
  const [run] = open('sequential-task');
  run.command({ do: 'crash', agent: 1 });
  expect(isMoving(run)).toBe(false);
  run.seek(900);
  expect(isMoving(run)).toBe(true);
});

it.each([
  ['decentralized', [1], true],
  ['decentralized', [0, 1, 2, 3], false],
  ['centralized', [1], true],
  ['centralized', [0], false],
])('a %s team with agents %j down has moving tasks: %s', (design, agents, moves) => {
  const [run] = open('team-designs', { agents: 4, 'architecture.id': design });
  for (const agent of agents) run.command({ do: 'crash', agent });
  expect(isMoving(run)).toBe(moves);
});

it.each(['finding-and-choosing', 'cheap-or-strong'])('%s keeps its replay, and has the ends', (id) => {
  expect(look(open(id, {}, 60))).toMatchObject({ isFlowing: false, text: expect.stringContaining('Solved') });
});

it.each([...DESIGNS, 'chain'])('draws the whole %s team from a task that a lone survivor did', (design) => {
  const runs = open('storm', { 'architecture.id': design }, 200);
  let loneTasks = 0;
  for (const time of range(200, 500, 3)) {
    for (const { seek } of runs) seek(time);
    const { isFlowing, plan, drawAt } = look(runs);
    expect(isFlowing).toBe(true);
    if (!runs[0].session.replays.find(time, Infinity)?.absentTeam) continue;
    loneTasks++;
    expect(plan.rows[0].flowing?.graph.discs).toHaveLength(4);
    expect(drawAt(0.5).paths.join()).not.toContain('NaN');
  }
  expect(loneTasks).toBeGreaterThan(0);
});

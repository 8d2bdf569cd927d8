/** What the stage says about idle agents and lost results, and whether its marks can be read. */
import { range } from 'd3';
import { expect, it } from 'vitest';
import type { Size } from '../../../../src/app/views/drawing/draw/surface.ts';
import { explainLoss } from '../../../../src/app/views/stage/draw/notes.ts';
import {
  isShown,
  MIN_TEXT_TILE,
  RING_MARGIN,
  stageLegend,
} from '../../../../src/app/views/stage/draw/paint.ts';
import type { Script } from '../../../../src/app/views/stage/draw/script.ts';
import { planStage } from '../../../../src/app/views/stage/draw/stage.ts';
import type { TaskReplay } from '../../../../src/engine/contract/replay.ts';
import { RIGHT } from '../../../../src/engine/contract/work.ts';
import { palette } from '../helpers.ts';
import { runTasks, team } from './cases.ts';

const DESKTOP = { width: 632, height: 460 };
const PHONE = { width: 358, height: 220 };
const MISTAKE = 7;

const scriptOf = (replay: TaskReplay, size: Size = DESKTOP): Script =>
  planStage([replay.agents], [replay], size).rows[0].script ?? expect.unreachable();

const checked = runTasks({
  ...team('single', 4),
  agents: 4,
  architecture: { id: 'sampling', strategy: 'checker', testAlarms: 0.5 },
}).replays;
const onePart = (agents: number): TaskReplay =>
  runTasks(team('chain', agents, { environment: { steps: 1 } })).replays[0];

it('a pipeline shows the agents that have no part, and says why', () => {
  const { discs, labels } = scriptOf(onePart(6));
  expect(new Set(discs.map(({ agent }) => agent))).toEqual(new Set(range(6)));
  expect(labels.map(({ text }) => text)).toContain('5 idle: the task has 1 part');
});

it.each([DESKTOP, PHONE])('a sample of idle agents has the one that crashed, at %j', (size) => {
  const replay = onePart(60);
  const { discs, labels } = scriptOf({ ...replay, crashes: [{ agent: 50, at: replay.startedAt }] }, size);
  expect(discs.map(({ agent }) => agent)).toContain(50);
  expect(labels.some(({ text }) => text.startsWith('59 idle'))).toBe(true);
});

/** A task whose first part ended wrong, after one attempt of each agent: its result, and whether that passed. */
function withAnswers(answers: [result: number, hasPassedTests: boolean | null][]): TaskReplay {
  const [replay] = checked;
  const [attempt] = replay.attempts;
  const cause = { step: 0, agent: 0, from: attempt.from, to: attempt.to, source: -1 };
  return {
    ...replay,
    steps: replay.steps.with(0, { ...replay.steps[0], result: MISTAKE }),
    attempts: answers.map(([result, hasPassedTests], agent) => ({
      ...attempt,
      step: 0,
      agent,
      result,
      hasPassedTests,
    })),
    causes: [{ ...cause, kind: 'outvoted' }],
  };
}

it.each<[string, string, Parameters<typeof withAnswers>[0]]>([
  [
    'rejected',
    'right one rejected',
    [
      [RIGHT, false],
      [RIGHT, false],
      [MISTAKE, true],
    ],
  ],
  [
    'outvoted',
    'outvotes the right one',
    [
      [RIGHT, null],
      [MISTAKE, null],
      [MISTAKE, null],
    ],
  ],
  [
    'outvoted',
    'outvotes the right one',
    [
      [RIGHT, false],
      [MISTAKE, false],
      [MISTAKE, false],
    ],
  ],
  [
    'not chosen',
    'chosen over the right one',
    [
      [MISTAKE, null],
      [RIGHT, null],
    ],
  ],
])('a right result that was %s is noted as “%s”', (reason, note, answers) => {
  const replay = withAnswers(answers);
  expect(explainLoss(replay, 0, RIGHT)).toBe(reason);
  expect(scriptOf(replay).labels.map(({ text }) => text)).toContain(`part 1 wrong: ${note}`);
});

it('the results beside an agent wrap to stay legible, and no ring reaches a neighbour', () => {
  for (const replay of checked) {
    const { tiles, trays } = scriptOf(replay);
    const cells = tiles
      .filter((tile) => isShown(tile, 1e3) && tile.route[0].x < trays[1].x && tile.look.state !== 'missing')
      .map(({ route: [at], size, look }) => ({
        ...at,
        size,
        reach: (size + (look.ring ? RING_MARGIN : 0)) / 2,
      }));
    expect(cells).toHaveLength(replay.attempts.length);
    for (const [i, a] of cells.entries()) {
      expect(a.size).toBeGreaterThanOrEqual(MIN_TEXT_TILE);
      for (const b of cells.slice(0, i))
        expect(Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y))).toBeGreaterThan(a.reach + b.reach);
    }
  }
});

it('the legend explains rings and crashes only where there are some', () => {
  const extras = (replay: TaskReplay, hasCrash: boolean): string[] =>
    stageLegend(palette, [scriptOf(replay)], { explainsLetters: false, hasCrash })
      .slice(4)
      .map(({ label }) => label);
  expect(extras(onePart(2), false)).toEqual([]);
  expect(extras(withAnswers([[RIGHT, false]]), true)).toEqual(
    expect.arrayContaining(['Rejected', 'Crashed']),
  );
});

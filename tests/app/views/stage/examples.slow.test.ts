import { range, sort } from 'd3';
import { describe, expect, it } from 'vitest';
import { isStaged } from '../../../../src/document/presentation.ts';
import { listMarks } from '../../../../src/app/views/stage/draw/describe.ts';
import { isShown } from '../../../../src/app/views/stage/draw/paint.ts';
import {
  paintStage,
  planStage,
  type RowStatus,
  type StagePlan,
} from '../../../../src/app/views/stage/draw/stage.ts';
import type { PlaygroundDocument } from '../../../../src/content/schema/document.ts';
import { examples } from '../../../../src/content/examples/index.ts';
import { catalog, findExample, otherValues, tweak } from '../../playground/tweaks.ts';
import { drive } from '../../session/helpers.ts';
import { capture, palette } from '../helpers.ts';

const SIZE = { width: 948, height: 340 };
const TASKS = 16;
const staged = examples.filter(({ document }) => isStaged(catalog, document));

function open(document: PlaygroundDocument) {
  const specs = document.view.main === 'compare' ? [document, ...document.pinned] : [document];
  const runs = specs.map(({ scenario }) => drive(scenario));
  const readTask = (serial: number) =>
    runs.map(({ session, seek }) => {
      while (session.replays.find(Infinity, serial)?.serial !== serial) seek(session.world.now + 10);
      return session.replays.find(Infinity, serial);
    });
  const agents = runs.map(({ data }) => data.n);
  return { runs, agents, readTask, planTask: (serial: number) => planStage(agents, readTask(serial), SIZE) };
}

function draw(plan: StagePlan, statuses?: RowStatus[]): string {
  const { paths, words } = capture((surface) => paintStage(surface, palette, plan, plan.duration, statuses));
  return JSON.stringify([paths, words]);
}

it('covers the examples that open on the stage', () => expect(staged.length).toBeGreaterThanOrEqual(7));

describe.each(staged)('$id', (example) => {
  const { document } = example;

  it('has agents to select in every row, also before any task, which look crashed at once', () => {
    const { runs, agents, planTask } = open(document);
    const plans = [planStage(agents, [], SIZE), planTask(0)];
    for (const [row, { data, session, command }] of runs.entries()) {
      command({ do: 'crash', agent: 0 });
      const alive = data.aliveAt(session.world.now);
      for (const plan of plans) {
        const marks = listMarks(data, null, plan.rows[row].script ?? expect.unreachable(), 0, alive);
        expect(marks.find(({ agent }) => agent === 0)?.lines).toContain('Crashed');
        expect(
          draw(
            plan,
            runs.map((_, i) => (i === row ? { alive } : {})),
          ),
        ).not.toBe(draw(plan));
      }
    }
  });

  it.each(document.view.controls ?? [])('changes with %s', (path) => {
    const before = open(document);
    const isChanged = otherValues(example, path).some((value) => {
      const after = open(tweak(document, path, value));
      return range(TASKS).some((serial) => draw(after.planTask(serial)) !== draw(before.planTask(serial)));
    });
    expect(isChanged).toBe(true);
  });
});

it('a relay shows one item, which starts intact and stays lost', () => {
  const { readTask, planTask } = open(findExample('llm-relay').document);
  const losses = range(TASKS).map((serial) => {
    const { rows, duration } = planTask(serial);
    const tiles = rows[1].script?.tiles.filter((tile) => isShown(tile, duration)) ?? [];
    const states = sort(tiles, ({ route }) => route[0].x).map(({ look }) => look.state);
    const isLost = readTask(serial)[1]?.outcomes?.includes('failed');
    expect(states).toHaveLength(rows[1].script?.trays.length ?? NaN);
    expect(states.join()).toMatch(isLost ? /^right(,right)*(,missing)+$/ : /^right(,right)+$/);
    return isLost;
  });
  expect(new Set(losses).size).toBe(2);
});

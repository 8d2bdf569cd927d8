import { min } from 'd3';
import { expect, it } from 'vitest';
import { contains } from '../../../../src/app/views/drawing/draw/surface.ts';
import { layOutEnds } from '../../../../src/app/views/stage/draw/ends.ts';
import { layOutLanes } from '../../../../src/app/views/stage/draw/flow/lanes.ts';
import { TRAY_WIDTH } from '../../../../src/app/views/stage/draw/flow/pane.ts';
import { boundsOfLabel, samplePoints } from '../../../../src/app/views/stage/draw/placeNotes.ts';
import { layOutRows } from '../../../../src/app/views/stage/draw/rows.ts';
import { planFlow, planStage } from '../../../../src/app/views/stage/draw/stage.ts';
import { everyDesign, runTasks, team } from './cases.ts';

const LOW_ROW = { width: 632, height: 111 };
const DESKTOP = { width: 632, height: 484 };
const PHONE = { width: 358, height: 220 };

it('a low row has at most one note, which covers no link', () => {
  const scripts = everyDesign(5)
    .flatMap(([, scenario]) => runTasks(scenario).replays)
    .flatMap((replay) => planStage([5], [replay], LOW_ROW).rows[0].script ?? []);
  const counts = scripts.map(({ labels, links }) => {
    const notes = labels.filter(({ leader }) => leader);
    for (const note of notes) {
      const points = links.filter(({ to }) => to > note.from).flatMap(({ route }) => samplePoints(route));
      expect(points.filter((at) => contains(boundsOfLabel(note), at))).toEqual([]);
    }
    return notes.length;
  });
  expect(new Set(counts)).toEqual(new Set([0, 1]));
});

it.each([2, 5, 6, 12, 17])('the links among %i peers stay clear of the task at the entry', (agents) => {
  const [replay] = runTasks(team('decentralized', agents)).replays;
  for (const size of [DESKTOP, PHONE]) {
    const [row] = planFlow([agents], [replay], size).rows;
    const { links, entry } = layOutLanes(replay, row);
    const points = links.flatMap(({ route }) => route);
    expect(min(points, ({ x }) => x)).toBeGreaterThan(entry.x + (TRAY_WIDTH * row.unit) / 2);
  }
});

it.each([
  [false, '26% lost in a crash'],
  [true, '26% of tasks lost in a crash'],
])('an end that names tasks (%s) reads “%s”', (namesTasks, name) => {
  const outcome = { has: 'crash', label: 'lost in a crash', percent: 26 } as const;
  const [end] = layOutEnds(layOutRows([1], LOW_ROW)[0], [{ kind: 'lost', outcome, namesTasks }]);
  expect(end.lines.join(' ')).toBe(name);
});

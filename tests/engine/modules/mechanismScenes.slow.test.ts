import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import type {
  GraphScene,
  MatrixScene,
  PlotScene,
  Scene,
  ScheduleScene,
} from '../../../src/engine/contract/scene.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { DEFAULT_WORK_LIMIT } from '../../../src/engine/open.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';
import { demoOf, startRecorder } from '../../helpers/demos.ts';

async function demoScenes(
  family: 'protocol' | 'architecture' | 'learner',
  id: string,
  time: number,
): Promise<Scene[]> {
  const recorder = startRecorder(demoOf(family, id));
  atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
  return readScenes(recorder.world, 0);
}

it('shows each sample of majority dynamics, its majority, and who switched', async () => {
  const [{ rows }] = (await demoScenes('protocol', 'majority-dynamics', 5)) as MatrixScene[];
  for (const { cells } of rows) {
    const [before, ...sample] = cells.map((cell) => cell?.style?.glyph);
    const after = sample.pop();
    expect(sample.filter((opinion) => opinion === after).length).toBeGreaterThanOrEqual(2);
    expect(cells.at(-1)?.mark).toBe(before === after ? undefined : 'Switched');
  }
  expect(rows.some(({ cells }) => cells.at(-1)?.mark)).toBe(true);
});

it('shows each task of a pool once, and a queue only while every agent is busy', async () => {
  const [queue, { schedules }] = (await demoScenes('architecture', 'pool', 86)) as [
    MatrixScene,
    ScheduleScene,
  ];
  const [{ lanes, bars }] = schedules;
  const waiting = queue.rows[0].cells.flatMap((cell) => cell?.text ?? []);
  const names = [...waiting, ...bars.map(({ text }) => text)];
  expect(waiting.length).toBeGreaterThan(0);
  expect(new Set(names).size).toBe(names.length);
  expect(bars.filter(({ style }) => style.label === 'In progress')).toHaveLength(lanes.length);
});

/** The picture on which an example opens, and the metrics at the same time. */
function openingScene(id: string, time: number) {
  const [{ document }] = examples.filter((example) => example.id === id);
  const recorder = startRecorder(document);
  atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
  const scene = readScenes(recorder.world, 0).find(({ label }) => label === document.view.panel);
  return { scene, metrics: metricValues(recorder.world) };
}

it('divides a team’s token budget as its metrics do', () => {
  const { scene, metrics } = openingScene('how-many', 40);
  const tokens = (scene as PlotScene).data?.map((row) => row['Tokens per task']);
  expect(tokens).toEqual([
    metrics['architecture.tokensUnderstanding'],
    metrics['architecture.tokensListening'],
    metrics['architecture.tokensWork'],
    30_000 - metrics['environment.tokens'],
  ]);
});

it('traces every compromised agent but the first to another one', () => {
  const { nodes, links } = openingScene('turned', 30).scene as GraphScene;
  const compromised = nodes.filter(({ state }) => state === 'compromised').map(({ id }) => id);
  expect(links.length).toBeGreaterThan(1);
  expect(new Set([6, ...links.map(({ to }) => to)])).toEqual(new Set(compromised));
  for (const { from } of links) expect(compromised).toContain(from);
});

/** The numbers in the table under a learner's demo. */
async function workings(id: string, time: number): Promise<number[][]> {
  const { rows } = (await demoScenes('learner', id, time)).find(({ isFooter }) => isFooter) as MatrixScene;
  return rows.map(({ cells }) => cells.map((cell) => Number(cell?.text?.replace('−', '-'))));
}

it('shows discounted pulls that add up to a geometric series', async () => {
  const [pulls] = await workings('discounted-ucb', 500);
  expect(pulls.reduce((sum, count) => sum + count)).toBeCloseTo(1 / (1 - 0.98), 1);
});

it.each([5, 5.5])('shows SCAFFOLD corrections that cancel out at %s s', async (time) => {
  const [, corrections] = await workings('scaffold', time);
  expect(Math.max(...corrections)).toBeGreaterThan(1);
  // Each is rounded to two decimals.
  expect(Math.abs(corrections.reduce((sum, value) => sum + value))).toBeLessThan(0.005 * corrections.length);
});

import { describe, expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { GridScene, PlotScene, PlotStack, Scene } from '../../../src/engine/contract/scene.ts';
import { populationScene } from '../../../src/engine/modules/learners/games/imitation/populationScene.ts';
import { TIT_FOR_TAT } from '../../../src/engine/modules/learners/games/imitation/strategies.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import { DEFAULT_WORK_LIMIT, partsOf } from '../../../src/engine/open.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';
import { findExample } from '../../app/playground/tweaks.ts';
import { findMatrix, findPlot } from '../../engine/modules/learners/sceneHelpers.ts';
import { demoOf, startRecorder } from '../../helpers/demos.ts';
import { experiment } from './experiment.ts';

/** Returns a function that plays one run of an example up to a time and reads its scenes. */
function watch(id: string, run: number, changes = {}): (time: number) => Scene[] {
  const document = examples.find((example) => example.id === id)?.document;
  if (!document) throw new RangeError(`example: no example is called "${id}"`);
  const parts = partsOf({ ...[document, ...document.pinned][run].scenario, ...changes });
  const recorder = new Recorder(parts, document.commands, Infinity, { metricHistory: false });
  return (time) => {
    atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
    return readScenes(recorder.world, 0);
  };
}

const listGrids = (scenes: Scene[]): GridScene[] => scenes.filter((scene) => scene.kind === 'grid');

function findGrid(scenes: Scene[], label: string): GridScene {
  const grid = listGrids(scenes).find((scene) => scene.label === label);
  if (!grid) throw new RangeError(`scene: no grid is called "${label}"`);
  return grid;
}

const countAgents = ({ stacks = [] }: PlotScene, label?: string): number[] =>
  stacks.map(({ groups }: PlotStack) =>
    groups.reduce((sum, { style, count }) => sum + (!label || style.label === label ? count : 0), 0),
  );
const listLabels = ({ landmarks = [] }: PlotScene): string[] => landmarks.map(({ text }) => text);
const total = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);

it('does not say that a crashed agent is learning', () => {
  const sceneAt = watch('q-learning', 0, {
    faults: [{ id: 'crash', law: 'once', atSeconds: 2, lastsSeconds: 0 }],
  });
  const captions = [1, 3].map((time) => findGrid(sceneAt(time), 'Learned route').valueCaption);
  expect(captions).toEqual([
    expect.stringContaining('Learning what'),
    expect.stringContaining('has crashed'),
  ]);
});

describe('agents on the arms of a bandit', () => {
  const readCrowd = (run: number, changes = {}): PlotScene =>
    findPlot(watch('bandit-strategies', run, changes)(30), 'Agents on each arm');

  it('brackets the greedy agents that stay on a worse arm', () => {
    const greedy = readCrowd(1);
    const stuck = total(countAgents(greedy).slice(0, 3));
    expect(total(countAgents(greedy))).toBe(30);
    expect(total(countAgents(greedy, 'Exploring'))).toBe(0);
    expect(countAgents(greedy, 'On the best option')).toEqual([0, 0, 0, 30 - stuck]);
    expect(greedy.bracket).toEqual({ from: 0, to: 2, text: `${stuck} stay on a worse arm` });
  });

  it('has no bracket where agents explore', () => {
    const ucb = readCrowd(0, { learner: { id: 'ucb1', roundSeconds: 0.1 } });
    expect(total(countAgents(ucb))).toBe(30);
    expect(total(countAgents(ucb, 'Exploring'))).toBeGreaterThan(0);
    expect(ucb.bracket).toBeUndefined();
  });
});

it('marks cells as learned from others only where agents share', () => {
  const [sharing, alone] = [0, 1].map((run) => listGrids(watch('shared-q-learning', run)(29))[0]);
  expect(sharing.marks?.length).toBeGreaterThan(0);
  for (const { cell } of sharing.marks ?? []) expect(sharing.policy?.[cell]).toBeGreaterThanOrEqual(0);
  expect(alone.marks).toBeUndefined();
});

it('draws sightings only between hunters that talk, and marks captures in both groups', () => {
  const [talking, silent] = [0, 1].map((run) => {
    const read = watch('predator-prey', run);
    return Array.from({ length: 300 }, (_, step) => listGrids(read(0.1 * step))[0]);
  });
  const countWith = (grids: GridScene[], key: 'arrows' | 'marks') =>
    grids.filter((grid) => grid[key]?.length).length;
  expect(countWith(talking, 'arrows')).toBeGreaterThan(0);
  expect(countWith(silent, 'arrows')).toBe(0);
  for (const grids of [talking, silent]) expect(countWith(grids, 'marks')).toBeGreaterThan(0);
  for (const { arrows = [], places } of talking) for (const { to } of arrows) expect(places).toContain(to);
});

it('stacks the prisoners’ winnings, of which defecting has more only in a single round', () => {
  const [long, single] = [0, 1].map((run) => watch('prisoners-dilemma', run)(20));
  expect(findMatrix(long, 'Sample matches').caption).toBe('tit for tat is exploited in 1 of 10 rounds');
  expect(findMatrix(single, 'Sample matches').caption).toBe('tit for tat is exploited in 1 of 1 round');
  const [repeated, once] = [long, single].map((scenes) => findPlot(scenes, 'Agents by strategy'));
  const measureStacks = ({ points }: PlotScene): number[] =>
    ['Cooperate,', 'Defect,'].map((row) => {
      const { at, room = [NaN] } =
        points.findLast(({ name }) => name.startsWith(row)) ?? expect.unreachable();
      return at[0] + room[0] / 2;
    });
  expect(measureStacks(repeated)).toEqual([expect.closeTo(1, 1), expect.closeTo(14 / 30, 1)]);
  expect(measureStacks(once)).toEqual([expect.closeTo(3 / 30, 1), expect.closeTo(5 / 30, 1)]);
  expect(repeated.points.map(({ text }) => text).join('')).toBe('33333333335111111111');
  expect(once.points.filter(({ name }) => name === 'Defector')).toHaveLength(100);
  const [partner, crowd] = ['against Tit for tat', 'Agents copy higher earners'];
  expect(listLabels(repeated)).toEqual([
    'Cooperate: 30 points',
    'Defect: 14 points',
    partner,
    '← punished',
    crowd,
  ]);
  expect(listLabels(once)).toEqual([
    'Cooperate: 3 points',
    'Defect: 5 points',
    partner,
    '← never punished',
    crowd,
  ]);
});

it('compares prisoners’ matches of different lengths over the rounds that both have', () => {
  const play = (moves: number[], payoffs: number[]) => ({
    moves,
    payoffs,
    rounds: moves.length,
    points: total(payoffs),
  });
  const scene = populationScene([TIT_FOR_TAT], {
    featured: TIT_FOR_TAT,
    againstDefector: [play([1, 1, 1], [5, 1, 1]), play([0, 1, 1], [0, 1, 1])],
    againstItself: play([0], [3]),
  });
  expect(listLabels(scene).slice(0, -1)).toEqual([
    'Cooperate: 3 points',
    'Defect: 5 points',
    'round 1 against Tit for tat',
  ]);
});

it('tips the balance to the team move, with most pairs under it, only where it seems to beat the safe game', () => {
  const balances = [0, 1, 2].map((run) => {
    const scene = findPlot(watch('value-factorization', run)(350), 'Choice of game');
    const { points } = scene;
    expect([points[0].text, ...listLabels(scene)]).toEqual(['Safe: 7', 'Together: pays 8']);
    const [left, right] = points.filter(({ name }) => name === 'Pan');
    const blocks = points.filter(({ name }) => name.includes('expects'));
    const onRight = points.filter(({ agent, at }) => agent !== undefined && at[0] > 0.5);
    return [
      Number(blocks[0].name.split(' ').at(-1)) > 7,
      right.at[1] < left.at[1],
      onRight.length > 8,
      blocks.length,
    ];
  });
  expect(balances).toEqual([
    [true, true, true, 1],
    [false, false, false, 2],
    [false, false, false, 1],
  ]);
});

it.each([
  // The best additive fit to the payoffs 0, 1, 1 and 8, and the mean of 1 and 8.
  ['VDN', 1, 6.5],
  ['IQL', 2, 4.5],
])('says that all pairs of %s settle, since they undervalue the risky game', (_, run, expected) => {
  const { points } = findPlot(watch('value-factorization', run)(350), 'Choice of game');
  const block = points.find(({ name }) => name.includes('expects'));
  expect(Number(block?.name.split(' ').at(-1))).toBeCloseTo(expected, 0);
  expect(points.filter(({ agent }) => agent !== undefined).map(({ note }) => note)).toEqual(
    Array.from({ length: 16 }, () => 'its pair settles for 7'),
  );
});

it('draws as many agents on the best move as the metric counts', () => {
  const { points } = findPlot(watch('value-factorization', 0)(260), 'Choice of game');
  const { length } = points.filter(({ agent, style }) => agent !== undefined && style.colour === 'blue');
  expect(length).toBeGreaterThan(0);
  expect(points.filter(({ note }) => note === 'its pair plays for 8')).toHaveLength(length);
  expect((100 * length) / 16).toBe(
    experiment(findExample('value-factorization'))('environment.optimalPairs', { at: 260 }),
  );
});

it('stops the results of quarantined agents at a fence, and lets those of the others into the work', () => {
  const [guarded, open] = [0, 1].map((run) => findPlot(watch('trust', run)(50), 'Trust'));
  const fences = guarded.lines.filter(({ look }) => look === 'thick');
  const isFenced = ([x, y]: readonly number[]): boolean =>
    fences.some(({ positions: [[left, floor], [right]] }) => left < x && x < right && y > floor - 1e-9);
  const fenced = guarded.points.filter(({ at }) => isFenced(at));
  expect(fenced.length).toBeGreaterThan(0);
  expect(fenced).toHaveLength(experiment(findExample('trust'))('remedies.0.quarantined', { at: 50 }));
  expect(guarded.lines.filter(({ positions }) => positions.every(isFenced))).toHaveLength(fenced.length);
  const [few, many] = [guarded, open].map(
    ({ points }) => points.find(({ name }) => name.endsWith('were lies'))?.room?.[0] ?? 0,
  );
  expect(many).toBeGreaterThan(2 * few);
  expect(open.landmarks?.map(({ text }) => text)).toContain('6 still at work');
  expect(guarded.caption).toBe('an answer key grades every vote');
  expect(guarded.caption).toBe('an answer key grades every vote');
});

describe('the pull of the poison', () => {
  const read = (run: number, changes = {}): PlotScene =>
    findPlot(watch('model-poisoning', run, changes)(12), 'Pull of the poison');
  const listPlaces = ({ points }: PlotScene, kind: string): number[] =>
    points.filter(({ name }) => name.startsWith(kind)).map(({ at }) => at[0]);
  const countTautRopes = ({ lines }: PlotScene): number =>
    lines.filter(({ look, positions }) => !look && positions.length === 2).length;

  it('drags the mean from near 0 to the poison, and leaves the median at the honest start', () => {
    const scenes = [read(0), read(1)];
    const [median, mean] = scenes.map((scene) => {
      const groups = ['First honest', 'Poisoned'].map((kind) => listPlaces(scene, kind));
      expect(groups.map(({ length }) => length)).toEqual([9, 3]);
      // The label is rounded to one decimal, so the start is within 0.05 of 0.
      expect(listLabels(scene).slice(-4)).toEqual([
        'Server',
        'Mean weight',
        '9 honest began at 0',
        '3 poisoned at 10',
      ]);
      const [start, poison] = groups.map((places) => total(places) / places.length);
      return listPlaces(scene, 'Model').map((x) => (x - start) / (poison - start));
    });
    expect(mean[0]).toBeCloseTo(3 / 12, 10);
    expect(mean.at(-1)).toBeGreaterThan(0.9);
    expect(median).toHaveLength(mean.length);
    expect(Math.max(...median.map(Math.abs))).toBeLessThan(0.1);
    expect(scenes.map(countTautRopes)).toEqual([0, 3]);
    expect(scenes.map((scene) => listLabels(scene).slice(0, -4))).toEqual([
      ['ignored'],
      ['round 1', '2', '3', '4', '5'],
    ]);
    expect(scenes.map(({ lines }) => lines.filter(({ isArrow }) => isArrow).length)).toEqual([3, 0]);
  });

  it('starts from the initial model, and has no honest lane, if every update is poisoned', () => {
    const scene = read(0, {
      agents: 8,
      faults: [{ id: 'byzantine', liars: 7, who: 'last', behaviour: 'lying' }],
    });
    expect(listLabels(scene)).toEqual(['round 1', 'Server', 'Mean weight', '7 poisoned at 10']);
    expect(scene.lines.filter(({ look }) => look === 'area').map(({ style }) => style.colour)).toEqual([
      'wrong',
    ]);
  });

  it('drags the median too if the poison has the majority', () => {
    const scene = read(0, { faults: [{ id: 'byzantine', liars: 8, who: 'last', behaviour: 'lying' }] });
    expect(countTautRopes(scene)).toBe(8);
    expect(listLabels(scene)[0]).toBe('round 1');
  });
});

it('thins out a long history of poisoning evenly', () => {
  const { points } = findPlot(watch('model-poisoning', 1)(100), 'Pull of the poison');
  const rounds = points.flatMap(({ name }) => name.match(/\d+$/) ?? []).map(Number);
  expect(rounds).toHaveLength(64);
  expect(Math.max(...rounds.slice(1).map((round, index) => round - rounds[index]))).toBeLessThanOrEqual(3);
});

describe('the learned route', () => {
  it('has a disc for each percent of episodes with a fall, and runs along the edge for Q-learning', () => {
    const [sarsa, qLearning] = [0, 1].map((run) => findGrid(watch('cliff', run)(450), 'Learned route'));
    const read = experiment(findExample('cliff'));
    expect([sarsa, qLearning].map(({ falls }) => total(falls?.byColumn ?? []))).toEqual(
      [undefined, 'Q-learning: assumes best moves'].map((pinned) =>
        read('environment.fallRate', { pinned, at: 450 }),
      ),
    );
    expect(qLearning.routes?.map(({ length }) => length - 1)).toEqual([13]);
    expect(sarsa.routes?.[0].length).toBeGreaterThan(14);
  });

  it('lies over the first trip of a lone agent, from the start to the goal', () => {
    const {
      titles = [],
      trail = [],
      cells,
      cellKinds,
    } = findGrid(watch('q-learning', 0)(600), 'Learned route');
    const kinds = trail.map((cell) => cellKinds[cells[cell]]);
    expect([kinds[0], kinds.indexOf('goal')]).toEqual(['start', kinds.length - 1]);
    expect(titles.map(({ text }) => text)).toEqual([
      `First trip: ${kinds.length - 1} steps`,
      'Learned route: 14 steps',
    ]);
  });

  it('climbs the values that a lone agent has learned', () => {
    const { routes = [], values = [], policy = [] } = findGrid(watch('q-learning', 0)(600), 'Learned route');
    const cells = routes[0].slice(0, -1);
    const climb = cells.map((cell) => values[cell]);
    expect(climb.at(-1)).toBeCloseTo(-1);
    expect(climb).toEqual(climb.toSorted((a, b) => a - b));
    expect(cells.filter((cell) => policy[cell] >= 0)).toHaveLength(14);
  });

  it('is known to the agents that share, while the others still search', () => {
    const colours = [0, 1].map((run) =>
      findGrid(watch('shared-q-learning', run)(80), 'Learned route').agentStyles?.map(
        (style) => style?.colour,
      ),
    );
    expect(colours).toEqual(['blue', 'grey'].map((colour) => Array<string>(16).fill(colour)));
    const read = experiment(findExample('shared-q-learning'));
    const shares = [undefined, 'No sharing'].map((pinned) => read('environment.knowing', { at: 80, pinned }));
    expect(shares).toEqual([100, 0]);
  });
});

it('shows the first sighting of a hunt of about the mean length, and a tile for each step', () => {
  const [talking, silent] = [0, 1].map((run) => findGrid(watch('predator-prey', run)(810), 'A typical hunt'));
  const [short, long] = [talking, silent].map(({ steps, cells, cellKinds, places, width }) => {
    const prey = cells.indexOf(cellKinds.indexOf('prey'));
    const isBesidePrey = (cell: number): boolean =>
      Math.abs((cell % width) - (prey % width)) <= 1 &&
      Math.abs(Math.floor(cell / width) - Math.floor(prey / width)) <= 1;
    expect(places.some(isBesidePrey)).toBe(true);
    expect(steps?.title).toBe(`Hunt: ${steps?.styles.length} steps`);
    return steps?.styles.length ?? NaN;
  });
  expect(long).toBeGreaterThan(2 * short);
  const { arrows = [], places, agentStyles = [] } = talking;
  expect(arrows.length).toBeGreaterThan(1);
  expect(talking.titles?.[0].text).toBe(`A sighting: ${arrows.length} hunters are told`);
  for (const { from, to } of arrows) expect([...places]).toEqual(expect.arrayContaining([from, to]));
  expect(agentStyles.map((style) => style?.colour)).toEqual(['blue', 'blue', 'blue', 'blue']);
  expect(silent.titles?.[0].text).toBe('A sighting: nobody is told');
  expect(silent.arrows).toEqual([]);
  expect(silent.agentStyles?.map((style) => style?.colour)).toContain('grey');
});

describe('the classes of federated clients', () => {
  const runs = [0, 1].map((run) => watch('fedavg', run)(8.5));
  const [uneven, even] = runs.map((scenes) => findPlot(scenes, 'Accuracy by class'));
  const listHeights = ({ points }: PlotScene, hue: string): number[] =>
    points
      .filter(({ size, style }) => size === 'tile' && style.colour === hue)
      .map(({ room }) => room?.[1] ?? NaN);

  it('are few for each client if the data is uneven', () => {
    const [few, all] = runs.map((scenes) =>
      findMatrix(scenes, 'What each agent holds').rows.flatMap(({ cells }) => cells.filter(Boolean)),
    );
    expect(all.length).toBeGreaterThan(3 * few.length);
  });

  it('have shares of the training that are far apart if the data is uneven', () => {
    const [few, all] = [uneven, even].map(({ lines }) => {
      const widths = new Array<number>(10).fill(0);
      for (const { positions } of lines) {
        const [[left], [right]] = positions.filter(([, y]) => y === 1);
        widths[Math.floor(left)] += right - left;
      }
      return widths.map((width) => Number((width / total(widths)).toFixed(6)));
    });
    for (const shares of [few, all]) shares.sort((a, b) => b - a);
    expect(few[0] - few[9]).toBeGreaterThan(2 * (all[0] - all[9]));
  });

  it('flow only from the two clients of the last round', () => {
    expect(even.points.filter(({ style }) => style.label === 'In the last round')).toHaveLength(2);
    expect(even.lines).toHaveLength(2 * 10);
  });

  it('flow from no client before the first round', () => {
    const { points, lines } = findPlot(watch('fedavg', 0)(0), 'Accuracy by class');
    expect(points.filter(({ style }) => style.label === 'Left out')).toHaveLength(12);
    expect(lines).toEqual([]);
  });

  it('are mostly wrong where they are rarely trained', () => {
    const [starved, none] = [uneven, even].map((scene) => listHeights(scene, 'wrong'));
    expect(starved.length).toBeGreaterThan(0);
    expect(total(starved)).toBeGreaterThan(starved.length / 2);
    expect(none).toEqual([]);
  });

  it('have bars whose mean is about the model’s accuracy', () => {
    const accuracy = experiment(findExample('fedavg'))('learner.accuracy', { at: 8.5 });
    expect(Math.abs(10 * total(listHeights(uneven, 'blue')) - accuracy)).toBeLessThanOrEqual(5);
  });
});

it('shows a finished foraging episode, with the agents that loaded the food beside it', async () => {
  const recorder = startRecorder(demoOf('environment', 'foraging'));
  const episodes = Array.from({ length: 20 }, (_, sample) => {
    atOnce(recorder.record(2000 + 50 * sample, DEFAULT_WORK_LIMIT));
    return listGrids(readScenes(recorder.world, 0))[1];
  });
  const cleared = episodes.filter(({ caption }) => caption?.startsWith('all food loaded'));
  expect(cleared.length).toBeGreaterThan(0);
  for (const { places, cells, cellKinds } of cleared)
    expect(Array.from(places, (cell) => cellKinds[cells[cell]])).toEqual(['within reach', 'within reach']);
});

it.each([0, 1])('keeps the classes of FedAvg’s run %i in their own order', (run) => {
  const labels = listLabels(findPlot(watch('fedavg', run)(4), 'Accuracy by class'));
  expect(labels.filter((text) => text.length === 1).join('')).toBe('0123456789');
});

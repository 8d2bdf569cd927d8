import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { findExample } from '../../app/playground/tweaks.ts';
import { experiment } from '../examples/experiment.ts';
import { expectClaims, explainCard, listHeadlines, type Said } from './shipped.ts';

const TRIPS = 'environment.walksToKnow';
const STEP = 'environment.step';
const NOISE = 'environment.deviation';
const CLUES = 'environment.clues';
const SEEN = 'environment.seen';

/** The first design's mean less the second's, with another stop of a slider. */
const gap = ({ meanWith }: Said, others: ByPath = {}): number => meanWith(0, others) - meanWith(1, others);

/** The headline at a value of the axis, with these stops of the other sliders. */
const findText = (all: Said[], size: number, stops: ByPath): string | undefined =>
  all.find(
    ({ at, setting }) => at === size && Object.keys(stops).every((path) => setting(path) === stops[path]),
  )?.text;

it('shared-q-learning names sharing where it saves steps, which ends if steps cost enough', async () => {
  const all = await listHeadlines('shared-q-learning');
  const saving = (said: Said, others: ByPath = {}): number => -gap(said, others) / said.meanWith(1, others);
  expectClaims(all, [
    [/^Sharing wins/, (said) => saving(said) > 0],
    [/equally well/, (said) => Math.abs(saving(said)) < 0.1 && !/^\w+ wins/.test(said.text)],
    [
      /saves only (\d+)%/,
      (said, percent) => Math.abs(100 * saving(said) - percent) <= 0.5 && Number(said.setting(STEP)) < 0,
    ],
    [/lucky find/, ({ metric, setting }) => setting(STEP) === 0 && metric(0, TRIPS) < metric(1, TRIPS)],
    [/explore by itself/, ({ metric }) => metric(0, TRIPS) < metric(1, TRIPS)],
    [/costs ([\d.]+), neither/, (said, cost) => saving(said, { [STEP]: -cost }) < saving(said)],
    [/costs ([\d.]+), sharing/, (said, cost) => saving(said, { [STEP]: -cost }) > 0],
    [/only the goal pays, sharing/, (said) => saving(said, { [STEP]: 0 }) > 0],
    [/(\d+) agents, sharing/, ({ mean }, size) => mean(0, size) < mean(1, size)],
  ]);
  expect(findText(all, 16, { [STEP]: 0, 'learner.shareEvery': 20 })).toMatch(/lucky find.*neither leads/);
  expect(findText(all, 16, { [STEP]: -1, 'learner.shareEvery': 20 })).toMatch(/saves only 8%/);
  expect(findText(all, 16, { [STEP]: -0.05, 'learner.shareEvery': 20 })).toMatch(/saves only 20%/);
});

it('shared-learning names sharing where it picks the best option more often, which needs noise', async () => {
  const all = await listHeadlines('shared-learning');
  const lost = 'environment.laterRegret';
  expectClaims(all, [
    [/^Sharing wins/, (said) => gap(said) > 0],
    [/equally well/, (said) => Math.abs(gap(said)) <= 2],
    [/misleads/, ({ metric, setting }) => setting(NOISE) !== 0 && metric(0, lost) < metric(1, lost)],
    [/noise is ([\d.]+), neither/, (said, noise) => Math.abs(gap(said, { [NOISE]: noise })) <= 2],
    [/Without noise, neither/, (said) => Math.abs(gap(said, { [NOISE]: 0 })) <= 2],
    [/noise is ([\d.]+), sharing/, (said, noise) => gap(said, { [NOISE]: noise }) > 0],
    [/(\d+) agents, sharing/, ({ mean }, size) => mean(0, size) > mean(1, size)],
  ]);
  expect(findText(all, 36, { [NOISE]: 0, 'network.loss': 0 })).toMatch(/equally well/);
});

it.each([0, 0.25, 0.5, 1])(
  'no other bonus helps a lone agent of shared-learning much at noise %d',
  (noise) => {
    const read = experiment(findExample('shared-learning'));
    const score = (set: ByPath = {}): number =>
      read('environment.optimal', {
        pinned: 'No communication',
        set: { agents: 400, [NOISE]: noise, ...set },
      });
    const best = Math.max(...[0.1, 0.2, 0.5].map((bonus) => score({ 'learner.deviation': bonus })));
    expect(score()).toBeGreaterThan(best - 10);
  },
);

it('larger-world states how much longer a larger grid takes, and the trips that bear out its cause', async () => {
  const sideOf = ({ at }: Said): number => (at === 4 ? 16 : at);
  const tripsPerCell = (said: Said): number =>
    (said.metric(0, TRIPS, sideOf(said)) * Number(said.setting('agents'))) / (2 * sideOf(said) - 2);
  const tripLength = ({ mean, metric }: Said, side: number): number => mean(0, side) / metric(0, TRIPS, side);
  const hasReplays = ({ setting }: Said): boolean => setting('learner.planning') !== 0;
  expectClaims(await listHeadlines('larger-world'), [
    [/learning (\d+)/, (said, side) => side === sideOf(said)],
    [
      /([\d.]+) times/,
      (said, factor) => Math.abs(said.mean(0, sideOf(said)) / said.mean(0, 4) / factor - 1) < 0.05,
    ],
    [/about one cell/, (said) => !hasReplays(said) && tripsPerCell(said) >= 1],
    [/wander longer/, (said) => tripLength(said, sideOf(said)) > tripLength(said, 4)],
    [/further on each trip/, (said) => hasReplays(said) && tripsPerCell(said) < 1],
    [/^Even with replays/, hasReplays],
  ]);
});

it('changing-picture names sharing where the group sees more than one agent does', async () => {
  const all = await listHeadlines('changing-picture');
  const ownShare = ({ setting }: Said): number => (100 * Number(setting(CLUES))) / 49;
  expectClaims(all, [
    [/^Sharing wins/, (said) => gap(said) > 0 && said.metric(0, SEEN) > ownShare(said)],
    [/equally well/, (said) => Math.abs(gap(said)) <= 2],
    [/every pixel/, ({ at, setting }) => at * Number(setting(CLUES)) >= 49],
    [/more of the picture/, (said) => Math.abs(said.metric(0, SEEN) - said.at * ownShare(said)) < 0.1],
    [/before the guesses have spread/, ({ mean, metric }) => mean(0) < metric(0, SEEN) / 2],
    [/whole picture, neither/, (said) => Math.abs(gap(said, { [CLUES]: 49 })) <= 2],
    [/sees (\d+) pixels, sharing/, (said, clues) => gap(said, { [CLUES]: clues }) > 0],
    [/(\d+) agents, sharing/, ({ mean }, size) => mean(0, size) > mean(1, size)],
  ]);
  expect(findText(all, 15, { [CLUES]: 7, 'environment.changeSeconds': 30 })).toMatch(/every pixel/);
  expect(findText(all, 15, { [CLUES]: 7, 'environment.changeSeconds': 5 })).toMatch(/changes before/);
});

it('does not count the pixels of a crashed agent as seen', () => {
  const read = experiment(findExample('changing-picture'));
  const commands = [{ time: 1, do: 'crash' as const, agent: 0 }];
  expect(read(SEEN, { set: { agents: 3 }, at: 2 })).toBeCloseTo((100 * 21) / 49);
  expect(read(SEEN, { set: { agents: 3 }, commands, at: 2 })).toBeCloseTo((100 * 14) / 49);
});

it.each<[string, ByPath, RegExp]>([
  [
    'shared-q-learning',
    {},
    /stumbles on the goal\. Each agent needs \d trips with sharing, .* 2\d trips alone/,
  ],
  ['shared-q-learning', { [STEP]: -1 }, /^Even a lone agent/],
  ['shared-learning', {}, /^One unlucky try/],
  ['shared-learning', { [NOISE]: 0 }, /^Without noise/],
  ['larger-world', {}, /the route has 6 steps, .* the route has 30 steps/],
  ['changing-picture', { agents: 4 }, /sees 7 of the 49 pixels, and 4 agents see 28 between them/],
])('“Why?” on %s with %o gives the cause that applies', async (id, values, cause) => {
  expect(await explainCard(id, values)).toMatch(cause);
});

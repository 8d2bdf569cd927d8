import { range, sum } from 'd3';
import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { findExample } from '../../app/playground/tweaks.ts';
import { experiment } from '../examples/experiment.ts';
import {
  bendsAt,
  changeOf,
  finalGap,
  expectClaims,
  explainCard,
  lineOf,
  listHeadlines,
  type Said,
} from './shipped.ts';

const TRIPS = 'environment.walksToKnow';
const STEP = 'environment.step';
const NOISE = 'environment.deviation';
const TEAM_SHARE = 'population.concern';
const CLUES = 'environment.clues';
const SEEN = 'environment.seen';

/** The headline at a value of the axis, with these stops of the other sliders. */
const findText = (all: Said[], size: number, stops: ByPath): string | undefined =>
  all.find(
    ({ at, setting }) => at === size && Object.keys(stops).every((path) => setting(path) === stops[path]),
  )?.text;

it('shared-q-learning credits sharing where it saves steps, also if steps cost', async () => {
  const all = await listHeadlines('shared-q-learning');
  expectClaims(all, [
    [/learns the maze sooner|speeds up learning/, (said) => changeOf(said, 0) < 0 && finalGap(said) < 0],
    [
      /lucky find/,
      ({ metric, setting }) => setting(STEP) === 0 && metric(0, TRIPS, 16) < metric(1, TRIPS, 16),
    ],
    [/others’ trips/, ({ metric }) => metric(0, TRIPS, 16) < metric(1, TRIPS, 16)],
  ]);
  const lossless = all.filter(({ at, setting }) => at === 16 && setting('network.loss') === 0);
  expect(lossless).toHaveLength(5);
  for (const { mean } of lossless) expect(mean(0)).toBeLessThan(mean(1) / 4);
});

it('shared-learning names sharing where it picks the best option more often, which needs noise', async () => {
  const all = await listHeadlines('shared-learning');
  const lost = 'environment.laterRegret';
  expectClaims(all, [
    [/^Sharing helps/, (said) => changeOf(said, 0) > 0 && finalGap(said) > 0],
    [/Beyond about (\d+)/, (said, size) => bendsAt(said, 0, size)],
    [/misleads/, ({ metric, setting }) => setting(NOISE) !== 0 && metric(0, lost, 36) < metric(1, lost, 36)],
    [/add nothing/, (said) => Math.abs(changeOf(said, 0)) <= 2 && Math.abs(finalGap(said)) <= 2],
  ]);
  expect(findText(all, 36, { [NOISE]: 0, 'network.loss': 0 })).toMatch(/^More agents add nothing/);
  const { mean } = all.find(({ setting }) => setting(NOISE) === 0.5 && setting('network.loss') === 0)!;
  expect(mean(0, 2)).toBeGreaterThan(mean(1, 2) + 5);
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

it('team-reward states how many more tries a shared score takes, and that an own score takes none', async () => {
  const all = await listHeadlines('team-reward');
  const isNear = (value: number, stated: number): boolean => Math.abs(value / stated - 1) < 0.11;
  const doubling = ({ mean }: Said): number => mean(0, 64) / mean(0, 32);
  expectClaims(all, [
    [/twice as many take about twice/, (said) => said.setting(TEAM_SHARE) === 1 && isNear(doubling(said), 2)],
    [/hardly slows it/, (said) => Number(said.setting(TEAM_SHARE)) < 1 && doubling(said) < 1.25],
    [/about as fast/, (said) => said.setting(TEAM_SHARE) === 0 && isNear(doubling(said), 1)],
  ]);
  // Every size gets there at every stop.
  expect(all.filter(({ mean }) => !(mean(0) < 1000 && mean(1) < 50))).toEqual([]);
});

it('team-reward’s team with one score would gain little from another step size', () => {
  const tries = (payoff: number): number =>
    sum(range(1, 9), (seed) =>
      experiment(findExample('team-reward'), seed)('environment.stepsToLearn', {
        set: { agents: 32, 'environment.arms': [[0, 0, payoff, 0]], [NOISE]: 0.3 * payoff },
      }),
    );
  expect(tries(2)).toBeLessThan(1.1 * Math.min(...[0.5, 1, 3, 4].map(tries)));
});

it('larger-world states how much longer a larger grid takes, and the trips that bear out its cause', async () => {
  const sideOf = ({ at }: Said): number => (at === 4 ? 16 : at);
  const tripLength = ({ mean, metric }: Said, side: number): number => mean(0, side) / metric(0, TRIPS, side);
  const hasReplays = ({ setting }: Said): boolean => setting('learner.planning') !== 0;
  expectClaims(await listHeadlines('larger-world'), [
    [/([\d.]+) times the cells/, (said, factor) => Math.abs((sideOf(said) / 4) ** 2 / factor - 1) < 0.05],
    [
      /([\d.]+) times as long/,
      (said, factor) => Math.abs(said.mean(0, sideOf(said)) / said.mean(0, 4) / factor - 1) < 0.05,
    ],
    [/trips get longer/, (said) => tripLength(said, sideOf(said)) > tripLength(said, 4)],
    [/each teaches only a little/, (said) => !hasReplays(said)],
    [/^Even with replays/, hasReplays],
  ]);
});

it('changing-picture names sharing where the group sees more than one agent does', async () => {
  const all = await listHeadlines('changing-picture');
  const enoughOf = ({ text }: Said): number => {
    const [, size] = /(\w+) are enough/.exec(text)!;
    return { Two: 2, Four: 4, Eight: 8 }[size] ?? Number(size);
  };
  expectClaims(all, [
    [/^Sharing helps|can follow/, (said) => changeOf(said, 0) > 0 && finalGap(said) > 0],
    [/Beyond about (\d+)/, (said, size) => bendsAt(said, 0, size)],
    [/ are enough/, (said) => bendsAt(said, 0, enoughOf(said))],
    [/every pixel/, (said) => enoughOf(said) * Number(said.setting(CLUES)) >= 49],
    [/do no better/, (said) => said.mean(0, 32) - said.mean(0, enoughOf(said)) <= 2],
    [
      /but the picture changes.* about (\d+) agents/,
      ({ mean, metric }, size) => mean(0, size) < metric(0, SEEN, size) / 2,
    ],
  ]);
  expect(findText(all, 15, { [CLUES]: 7, 'environment.changeSeconds': 30 })).toMatch(/every pixel/);
  expect(findText(all, 15, { [CLUES]: 7, 'environment.changeSeconds': 5 })).toMatch(/changes before/);
});

it('shared-notebook says whether a larger team gains, and names the switch that decides it', async () => {
  const all = await listHeadlines('shared-notebook');
  const isOn = ({ setting }: Said, key: string): boolean => setting(`environment.${key}`) === true;
  const hasLiar = ({ setting }: Said): boolean => setting('faults.0.enabled') === true;
  const guided = 'environment.guided';
  expectClaims(all, [
    [/helps a larger team/, (said) => changeOf(said, 0) > 0 && finalGap(said) > 0],
    [/all can use/, ({ metric }) => metric(0, guided, 64) > metric(1, guided, 64) + 20],
    [/Beyond about (\d+)/, (said, size) => bendsAt(said, 0, size)],
    [
      /wear it out sooner.* best with (\d+)/,
      (said, size) =>
        isOn(said, 'rewrites') &&
        said.mean(0, size) === Math.max(...lineOf(said, 0)) &&
        said.mean(0, size) > Math.max(said.mean(0, 1), said.mean(0, 64)) + 2,
    ],
    [/spoils a shared notebook/, (said) => hasLiar(said) && said.mean(0) < said.mean(1)],
    [/^Without rewriting, one liar/, (said) => hasLiar(said) && !isOn(said, 'rewrites')],
    [/add (\d+)% to the cost/, (said, extra) => isOn(said, 'checks') && extra > 0 && extra <= 50],
  ]);
});

it('shared-notebook falls with size unless rewrites mend enough mistakes', async () => {
  const all = await listHeadlines('shared-notebook');
  function fallWith(mends: number): number {
    const said = all.find(
      ({ values }) =>
        values['environment.mends'] === mends &&
        values['environment.wrongFirst'] === 0.1 &&
        values['environment.rewrites'] &&
        !values['environment.checks'] &&
        !values['faults.0.enabled'],
    )!;
    return said.mean(0, 4) - said.mean(0, 64);
  }
  expect(fallWith(0.02)).toBeGreaterThan(15);
  expect(fallWith(0.2)).toBeLessThan(0);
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
  ['team-reward', {}, /makes 2% of its score.*credit assignment.*a team score can win/],
  ['team-reward', { agents: 1 }, /^An agent’s score comes from its own choice alone/],
  ['larger-world', {}, /the route has 6 steps, .* the route has 30 steps/],
  ['shared-notebook', {}, /a note for 9\d% of its tasks with shared notes, and for 3\d% with private/],
  ['changing-picture', { agents: 4 }, /sees 7 of the 49 pixels, and 4 agents see 28 between them/],
])('“Why?” on %s with %o gives the cause that applies', async (id, values, cause) => {
  expect(await explainCard(id, values)).toMatch(cause);
});

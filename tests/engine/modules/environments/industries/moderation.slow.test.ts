import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import {
  harmProbability,
  QUEUED,
  REMOVED,
  type ModerationState,
} from '../../../../../src/engine/modules/environments/industries/moderation/state.ts';
import type { Values as ModerationValues } from '../../../../../src/engine/modules/environments/industries/moderation/params.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { trialCount } from '../../../../helpers/sample.ts';

type Values = Record<string, string | number | boolean>;

const scenario = (values: Values, rest: Partial<Scenario> = {}): Scenario => ({
  version: 1,
  seed: 1,
  agents: 16,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.05 },
  protocol: { id: 'flooding' },
  environment: { id: 'moderation', ...values },
  ...rest,
});

function runFor(seconds: number, values: Values, rest?: Partial<Scenario>): ModerationState {
  const world = openWorld(scenario(values, rest), [], { checks: true });
  world.advance(seconds);
  return layerState<ModerationState>(world, 'environment');
}

const busyPlatform = { ranking: 'clicks', uploads: 4, catalogue: 1000, visits: 200 };

/** Violative view rate, in percent. */
const harmfulViewPercent = (values: Values, agents = 16): number => {
  const runs = Array.from({ length: trialCount(1, 3) }, (_, i) =>
    runFor(600, { ...busyPlatform, ...values }, { agents, seed: i + 1 }),
  );
  return (
    (100 * runs.reduce((sum, run) => sum + run.harmfulViews, 0)) /
    runs.reduce((sum, run) => sum + run.views, 0)
  );
};

describe('a feed', () => {
  it('keeps cached harm estimates current through views, uploads and parameter changes', () => {
    const world = openWorld(scenario({ ...busyPlatform, cautious: true }));
    world.advance(2);
    world.set('environment.badShare', 0.2);
    world.advance(5.5);
    const state = layerState<ModerationState>(world, 'environment');
    const values = world.layer('environment')?.values as ModerationValues;
    const estimates = () => state.cachedHarm.map((_, item) => harmProbability(state, values, item));
    const cached = estimates();
    state.cachedHarm.fill(Number.NaN);
    expect(cached).toEqual(estimates());
  });

  it.each([false, true])('holds the same items as a full sort, with cautious = %s', (cautious) => {
    const world = openWorld(scenario({ ...busyPlatform, catalogue: 2500, cautious }));
    world.advance(30);
    const state = layerState<ModerationState>(world, 'environment');
    const values = world.layer('environment')?.values as ModerationValues;
    const score = (item: number): number =>
      ((state.itemClicks[item] + 1) / (state.itemViews[item] + 2)) *
      (cautious ? 1 - harmProbability(state, values, item) : 1);
    const sorted = [...state.serial.keys()]
      .filter((item) => state.status[item] !== REMOVED)
      .sort((a, b) => score(b) - score(a) || state.serial[b] - state.serial[a]);
    expect(state.feed).toEqual(sorted.slice(0, values.slots));
  });

  it('gets the clicks per slot that the cascade model predicts', () => {
    const { clicksBySlot, visits } = runFor(100, {
      skew: 0,
      top: 0.3,
      badShare: 0,
      visits: 500,
      uploads: 0,
      ranking: 'chance',
    });
    clicksBySlot.forEach((clicks, slot) =>
      expect(Math.abs(clicks / visits - 0.3 * 0.7 ** slot)).toBeLessThan(0.01),
    );
  });

  it('gets more clicks with CascadeUCB1 than with random ranking', () => {
    const clickRate = (ranking: string) => {
      const { clicks, visits } = runFor(300, { ranking, badShare: 0, uploads: 0 });
      return clicks / visits;
    };
    expect(clickRate('explore')).toBeGreaterThan(1.5 * clickRate('chance'));
  });
});

describe('moderators', () => {
  it('allow fewer harmful views when ordered by expected harm than in FIFO order, even with twice the staff', () => {
    const fifo = harmfulViewPercent({ order: 'first' });
    const fifoDoubleStaff = harmfulViewPercent({ order: 'first' }, 32);
    const byExpectedHarm = harmfulViewPercent({ order: 'reach' });
    expect(byExpectedHarm).toBeLessThan(0.6 * fifo);
    expect(byExpectedHarm).toBeLessThan(0.7 * fifoDoubleStaff);
  });

  it('allow almost no harmful views when the feed downranks risky items, without losing clicks', () => {
    expect(harmfulViewPercent({ cautious: true })).toBeLessThan(1);
    const clicks = (cautious: boolean) => runFor(400, { ...busyPlatform, cautious }).clicks;
    expect(clicks(true)).toBeGreaterThan(clicks(false));
  });

  it('have a queue length equal to the number of queued items', () => {
    const { waiting, status } = runFor(200, busyPlatform, { seed: 3 });
    expect(waiting).toBe(status.filter((value) => value === QUEUED).length);
  });

  it('scale to 10,000 agents', () => {
    const { reviewed } = runFor(
      5,
      { uploads: 400, catalogue: 20_000, visits: 2000, reviewSeconds: 2 },
      { agents: 10_000 },
    );
    expect(reviewed).toBeGreaterThan(1000);
  });
});

it('offers each flagged item as a task when there is an architecture', () => {
  const { reviewed } = runFor(
    300,
    {},
    { architecture: { id: 'pool' }, population: { id: 'alike', skill: 0.9 } },
  );
  expect(reviewed).toBeGreaterThan(10);
});

import { describe, expect, it } from 'vitest';
import { shuffle } from '../../../../../src/engine/modules/protocols/membership/hyparview/handlers.ts';
import {
  JOIN,
  type ShufflePayload,
} from '../../../../../src/engine/modules/protocols/membership/hyparview/messages.ts';
import type { Values as HyParViewValues } from '../../../../../src/engine/modules/protocols/membership/hyparview/params.ts';
import type { HyParViewState } from '../../../../../src/engine/modules/protocols/membership/hyparview/state.ts';
import {
  estimateInterval,
  type PhiAccrualState,
} from '../../../../../src/engine/modules/protocols/membership/phiAccrual/monitors.ts';
import type { Values as PhiValues } from '../../../../../src/engine/modules/protocols/membership/phiAccrual/params.ts';
import {
  enqueueUpdate,
  send,
} from '../../../../../src/engine/modules/protocols/membership/swim/dissemination.ts';
import {
  PING,
  type ProbePayload,
} from '../../../../../src/engine/modules/protocols/membership/swim/messages.ts';
import type { Values as SwimValues } from '../../../../../src/engine/modules/protocols/membership/swim/params.ts';
import {
  adjustHealth,
  ALIVE,
  SUSPECT,
  type SwimState,
} from '../../../../../src/engine/modules/protocols/membership/swim/state.ts';
import { expectClose, openLayer, watchMessages } from '../../../../helpers/layers.ts';

describe('SWIM', () => {
  /** Ten members, of which member 0 has an update about each of `subjects`. */
  function openSwim(options: object, subjects: number[] = []) {
    const { state, host, values } = openLayer<SwimState, SwimValues>('protocol', {
      agents: 10,
      protocol: { id: 'swim', ...options },
    });
    for (const member of subjects)
      enqueueUpdate(state, 0, { member, status: ALIVE, incarnation: 1, from: member });
    const sent = watchMessages(host);
    /** Member 0 pings member 1. Returns the members whose updates the ping carries. */
    function ping(): number[] {
      send(state, host, values, 0, 1, PING, { origin: 0, sequence: 1, target: 1 });
      const payload = sent.at(-1)?.payload as ProbePayload | undefined;
      return payload?.memberUpdates.map(({ member }) => member) ?? [];
    }
    return { state, values, ping };
  }

  // ln 11 = 2.4
  it.each([
    { retransmit: 1, times: 3 },
    { retransmit: 4, times: 10 },
  ])('piggybacks an update ⌈$retransmit ln(n + 1)⌉ times', ({ retransmit, times }) => {
    const { ping } = openSwim({ retransmit }, [5]);
    expect(Array.from({ length: 20 }, ping).flat()).toHaveLength(times);
  });

  it.each([
    { piggyback: 2, first: [5, 6], second: [7, 8] },
    { piggyback: 3, first: [5, 6, 7], second: [8, 5, 6] },
  ])('piggybacks the $piggyback least-sent updates', ({ piggyback, first, second }) => {
    const { ping } = openSwim({ piggyback }, [5, 6, 7, 8]);
    expect([ping(), ping()]).toEqual([first, second]);
  });

  it.each([
    { buddy: true, status: SUSPECT, subjects: [1] },
    { buddy: true, status: ALIVE, subjects: [] },
    { buddy: false, status: SUSPECT, subjects: [] },
  ])('tells a suspect so only under the buddy system: %j', ({ buddy, status, subjects }) => {
    const { state, ping } = openSwim({ buddy });
    state.status[1] = status;
    expect(ping()).toEqual(subjects);
  });

  it('keeps the local health multiplier between 0 and its maximum', () => {
    const { state, values } = openSwim({ health: true, healthAtMost: 2 });
    const multipliers = [1, 1, 1, -1, -1, -1].map((change) => {
      adjustHealth(state, values, 0, change);
      return state.health[0];
    });
    expect(multipliers).toEqual([1, 2, 2, 1, 0, 0]);
  });
});

describe('HyParView', () => {
  const openOverlay = (agents: number, options: object) =>
    openLayer<HyParViewState, HyParViewValues>('protocol', {
      agents,
      protocol: { id: 'hyparview', ...options },
    });

  it('spreads the joins evenly over their period', () => {
    const { world, host } = openOverlay(4, { joinSeconds: 10 });
    const sent = watchMessages(host);
    world.advance(8);
    // Agent 0 starts the overlay, and looks for a contact only while it is alone.
    expectClose(
      sent.filter(({ kind, from }) => kind === JOIN && from > 0).map(({ time }) => time),
      [2.5, 5, 7.5],
    );
  });

  // On the line 0, 1, 2, …, agent k gets the join with activeWalk − (k − 1) hops left.
  it.each([
    { activeWalk: 2, passiveWalk: 1, active: [0, 3], passive: [2] },
    { activeWalk: 5, passiveWalk: 2, active: [0, 6], passive: [4] },
  ])('puts a newcomer into views along a walk: %j', ({ active, passive, ...walks }) => {
    const { world, state, host } = openOverlay(10, { ...walks, joinSeconds: 3600 });
    const line = [0, 1, 2, 3, 4, 5, 6, 7, 8];
    const newcomer = 9;
    world.advance(0);
    state.joined.fill(1);
    for (const agent of line) {
      state.active[agent] = line.filter((other) => Math.abs(other - agent) === 1);
      state.lastMessageAt[agent] = state.active[agent].map(() => 0);
    }
    host.route(newcomer, 0, JOIN, 0);
    world.advance(0.75);
    const holders = (views: number[][]) => line.filter((agent) => views[agent].includes(newcomer));
    expect({ active: holders(state.active), passive: holders(state.passive) }).toEqual({ active, passive });
  });

  it.each([
    { shuffledActive: 1, shuffledPassive: 3 },
    { shuffledActive: 2, shuffledPassive: 0 },
  ])('shuffles a sample of each view: %j', (sizes) => {
    const { state, host, values } = openOverlay(10, sizes);
    state.active[0] = [1, 2, 3, 4];
    state.passive[0] = [5, 6, 7, 8, 9];
    const sent = watchMessages(host);
    shuffle(state, host, values, 0);
    const { members } = sent[0].payload as ShufflePayload;
    const countFrom = (view: number[]) => members.filter((member) => view.includes(member)).length;
    expect({
      shuffledActive: countFrom(state.active[0]),
      shuffledPassive: countFrom(state.passive[0]),
    }).toEqual(sizes);
  });
});

it.each([0.05, 0.7])(
  'φ accrual assumes a deviation of %d s for a perfectly regular sender',
  (leastDeviationSeconds) => {
    const { world, state, values } = openLayer<PhiAccrualState, PhiValues>('protocol', {
      protocol: { id: 'phi-accrual', periodSeconds: 2, deviationSeconds: 0, leastDeviationSeconds },
    });
    world.advance(12);
    expect(estimateInterval(state, values, 0)).toEqual({
      mean: expect.closeTo(2, 5),
      deviation: leastDeviationSeconds,
    });
  },
);

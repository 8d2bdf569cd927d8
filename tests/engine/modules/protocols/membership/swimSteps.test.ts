import { expect, it } from 'vitest';
import {
  ALIVE,
  DEAD,
  SUSPECT,
  type SwimState,
} from '../../../../../src/engine/modules/protocols/membership/swim/state.ts';
import { HEADER_BYTES } from '../../../../../src/engine/modules/protocols/shared/seenSet.ts';
import { Script } from '../script.ts';
import { expectBinomial } from '../../../../helpers/layers.ts';

// A suspicion lasts four periods of 10 s.
const open = (values = {}, agents = 4) =>
  new Script<SwimState>({ id: 'swim', periodSeconds: 10, timeoutSeconds: 2, ...values }, agents);
const bare = `(${HEADER_BYTES} B)`;

/** Agent 0 pings agent 1 with news, and gets an ack. */
const tell = (swim: Script<SwimState>, member: number, status: number, incarnation = 0, from = 0) =>
  swim.receive('ping', 0, 1, {
    origin: 0,
    target: 1,
    itemSlots: [],
    memberUpdates: [{ member, status, incarnation, from }],
  });

function probe(swim: Script<SwimState>) {
  const effects = swim.fire('period', 1);
  const target = swim.last('ping').to;
  return { effects, target, relays: [0, 2, 3].filter((agent) => agent !== target) };
}

it.each([
  { held: ALIVE, news: SUSPECT, overridesFrom: 2 },
  { held: ALIVE, news: DEAD, overridesFrom: 2 },
  { held: SUSPECT, news: ALIVE, overridesFrom: 3 },
  { held: SUSPECT, news: DEAD, overridesFrom: 2 },
  { held: DEAD, news: ALIVE, overridesFrom: 3 },
  { held: DEAD, news: SUSPECT, overridesFrom: Infinity },
])('news overrides a status of incarnation 2, and is passed on: %j', ({ held, news, overridesFrom }) => {
  for (const incarnation of [1, 2, 3]) {
    const swim = open();
    tell(swim, 2, held, 2);
    tell(swim, 2, news, incarnation);
    const status = incarnation >= overridesFrom ? news : held;
    expect(swim.last('ack')).toMatchObject({
      bytes: HEADER_BYTES + 12,
      payload: { memberUpdates: [{ member: 2, status }] },
    });
    expect(swim.state.suspicions[1]).toHaveLength(Number(status === SUSPECT));
    expect(swim.state.suspectedBy[2]).toBe(Number(status === SUSPECT));
    expect(swim.state.liveMembers[1]).toBe(status === DEAD ? 2 : 3);
  }
});

it('asks relays after a timeout, and accepts an ack through one', () => {
  const swim = open();
  const { effects, target, relays } = probe(swim);
  expect(effects).toBe(`ping to ${target} ${bare}; period in 10; timeout in 2`);
  expect(swim.fire('timeout', 1)).toBe(`ping-req to ${relays.join()} ${bare}`);
  expect(swim.deliver('ping-req', 1, relays[0])).toBe(`ping to ${target} ${bare}`);
  swim.deliver('ping', relays[0], target);
  expect(swim.deliver('ack', target, relays[0])).toBe(`ack to 1 ${bare}`);
  swim.deliver('ack', relays[0], 1);
  expect(swim.fire('timeout', 1)).toBe('');
  expect(swim.fire('period', 1)).not.toContain('suspected');
  swim.deliver('ack', relays[0], 1);
  expect(swim.at(10).fire('period', 1)).toMatch(/suspicion in 40; timeout in 2; notes suspected$/);
  expect(swim.at(50).fire('suspicion', 1)).toBe('suspicion off; notes false death');
  expect(swim.state.counts).toMatchObject({
    probes: 3,
    failedProbes: 1,
    suspicions: 1,
    falseSuspicions: 1,
    falseDeaths: 1,
    sent: 8,
  });
});

it('slows down by one for a failed probe and for each missing nack, and recovers with each ack', () => {
  const swim = open({ health: true });
  const [relay] = probe(swim).relays;
  swim.at(2).fire('timeout', 1);
  expect(swim.deliver('ping-req', 1, relay)).toContain('relay in 1.6');
  expect(swim.at(3.6).fire('relay', relay)).toBe(`nack to 1 ${bare}; relay off`);
  swim.deliver('nack', relay, 1);
  expect(swim.fire('period', 1)).toContain('period in 30; suspicion in 40; timeout in 6');
  swim.fire('timeout', 1);
  swim.flush(swim.sent.length - 1);
  expect(swim.state.relayedPings.flat()).toEqual([]);
  expect(swim.fire('period', 1)).toContain('period in 20');
  swim.restart(1);
  expect(swim.fire('period', 1)).toMatch(/period in 10; timeout in 2$/);
});

it('shortens a suspicion from six times its minimum with the logarithm of its confirmations', () => {
  const swim = open({ dynamicSuspicion: true }, 8);
  const timers = [0, 0, 3, 4, 5, 6].map((from) => tell(swim, 2, SUSPECT, 0, from).split('; ')[1]);
  expect(timers).toEqual(
    [240, undefined, 140, 81.50375, 40, undefined].map((seconds) => seconds && `suspicion in ${seconds}`),
  );
  expect(swim.state.updateBuffer[1]).toHaveLength(4);
  expect(tell(open({}, 100), 2, SUSPECT)).toContain('suspicion in 80');
});

it('refutes a suspicion once, and returns from a crash with a higher incarnation and no suspicions', () => {
  const swim = open();
  for (const incarnation of [0, 4, 4]) tell(swim, 1, SUSPECT, incarnation);
  expect(swim.state.counts.refutations).toBe(2);
  tell(swim, 2, SUSPECT);
  tell(swim, 3, DEAD);
  for (const { wiped, incarnation, dead } of [
    { wiped: false, incarnation: 6, dead: 1 },
    { wiped: true, incarnation: 0, dead: 0 },
  ]) {
    swim.restart(1, { wiped });
    swim.receive('ping', 0, 1);
    expect(swim.last('ack').payload).toMatchObject({
      memberUpdates: [{ member: 1, status: ALIVE, incarnation }],
    });
    expect(swim.state).toMatchObject({
      suspectedBy: new Int32Array(4),
      deadBy: Int32Array.of(0, 0, 0, dead),
      liveMembers: Int32Array.of(3, 3 - dead, 3, 3),
      suspicions: [[], [], [], []],
    });
  }
});

it('piggybacks the least sent news, each ⌈λ ln(n + 1)⌉ times', () => {
  const swim = open({ piggyback: 1, retransmit: 1.3 });
  tell(swim, 2, DEAD);
  swim.receive('ping', 0, 1);
  tell(swim, 3, DEAD);
  for (let ping = 0; ping < 4; ping++) swim.receive('ping', 0, 1);
  expect(swim.sent.map(({ payload }) => payload)).toMatchObject([
    ...[2, 2, 3, 3, 3, 2].map((member) => ({ memberUpdates: [{ member }] })),
    undefined,
  ]);
});

it.each(['random', 'round-robin'])(
  'probes the living evenly, and the dead by their share: %s',
  (selection) => {
    const swim = open({ selection }, 5);
    for (const member of [3, 4]) tell(swim, member, DEAD);
    for (let period = 0; period < 400; period++) swim.fire('period', 1);
    for (const [member, probability] of [0.5, 0, 0.5, 0.2, 0.2].entries())
      expectBinomial(
        swim.sent.filter(({ id, to }) => id === 'ping' && to === member).length,
        400,
        probability,
      );
  },
);

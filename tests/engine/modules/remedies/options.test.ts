import { expect, it, vi } from 'vitest';
import { RIGHT, WRONG } from '../../../../src/engine/contract/work.ts';
import { expectClose, openLayer, watchMessages } from '../../../helpers/layers.ts';
import { teamScenario } from '../../../helpers/teams.ts';

it.each([
  { enabled: true, dataBytes: 50, checkBytes: 4, sizes: [100 + 2 * 4] },
  { enabled: true, dataBytes: 30, checkBytes: 10, sizes: [100 + 4 * 10] },
  { enabled: false, dataBytes: 30, checkBytes: 10, sizes: [] },
])('Reed–Solomon adds parity to each codeword of a 100-byte message: %j', ({ sizes, ...code }) => {
  const { world, host } = openLayer('remedies.0', {
    agents: 2,
    protocol: { id: 'flooding' },
    environment: { id: 'facts', limit: 1, bytes: 100 },
    remedies: [{ id: 'correct', code: 'reed-solomon', ...code }],
  });
  const coded = watchMessages(host);
  world.addCommand({ time: 1, do: 'inject', agent: 0 });
  world.advance(5);
  expect(coded.map(({ bytes }) => bytes)).toEqual(sizes);
  expect(world.items.reached[0]).toBe(2);
});

it.each([
  { enabled: true, links: [0, 2] },
  { enabled: false, links: [] },
])('healing links the neighbours of a crashed agent only while it is on: %j', ({ enabled, links }) => {
  const { world, host } = openLayer('remedies.0', {
    topology: { id: 'path' },
    protocol: { id: 'flooding' },
    remedies: [{ id: 'heal', enabled }],
  });
  world.crash(1);
  world.advance(5);
  expect(new Set(host.addedLinks())).toEqual(new Set(links));
});

it.each([
  { lead: 1, samples: 1 },
  { lead: 3, samples: 5 },
  { lead: 6, samples: 7 },
])('of up to 7 samples, with the second wrong, a lead of $lead takes $samples', ({ lead, samples }) => {
  const { host } = openLayer('architecture', {
    ...teamScenario('single'),
    remedies: [{ id: 'copies', rule: 'ahead', copies: 7, lead }],
  });
  let drawn = 0;
  host.execute(0, () => (++drawn === 2 ? WRONG : RIGHT));
  expect(drawn).toBe(samples);
});

// After one round trip R, the estimate is R + 4 · R/2.
it.each([
  { atLeastSeconds: 0.1, timeout: 0.6 },
  { atLeastSeconds: 2, timeout: 2 },
])('an adaptive timeout is at least $atLeastSeconds s', ({ atLeastSeconds, timeout }) => {
  const { host } = openLayer('protocol', { remedies: [{ id: 'patience', atLeastSeconds }] });
  host.waited(0, 1, 0.2, true);
  expect(host.timeout(0, 1, 10)).toBeCloseTo(timeout, 9);
});

it.each([
  { memory: 2, weight: 1 + 1 / 2 + 1 / 4 },
  { memory: 4, weight: 1 + 3 / 4 + 9 / 16 },
])('quarantine discounts earlier results by 1 − 1/$memory', ({ memory, weight }) => {
  const { module, state, host, values } = openLayer<{ right: Float64Array; wrong: Float64Array }>(
    'remedies.0',
    {
      ...teamScenario('centralized'),
      remedies: [{ id: 'quarantine', memory }],
    },
  );
  const judged = [{ agent: 1, right: 2, wrong: 1 }];
  for (const serial of [0, 1, 2])
    module.answered?.(state, host, values, { serial, right: true, partial: 1, turns: 1, tokens: 1, judged });
  expectClose([state.right[1], state.wrong[1]], [2 * weight, weight]);
});

// A score is (right + 1) / (all + 2). Agent 1 has 1/8 and four others 1/2, so it has 5/17 = 0.294 of the mean.
it.each([
  { below: 0.29, tasks: 3, missed: 0 },
  { below: 0.3, tasks: 3, missed: 3 },
  { below: 0.3, tasks: 5, missed: 5 },
])('quarantine keeps an agent far below the mean score from some tasks: %j', ({ missed, ...options }) => {
  const { module, state, host, values } = openLayer('remedies.0', {
    ...teamScenario('centralized'),
    remedies: [{ id: 'quarantine', ...options }],
  });
  const offer = vi.spyOn(host, 'offer').mockReturnValue(true);
  const judged = [{ agent: 1, right: 0, wrong: 6 }];
  module.answered?.(state, host, values, { serial: 0, right: true, partial: 1, turns: 1, tokens: 1, judged });
  for (let serial = 1; serial <= 8; serial++)
    module.offered?.(state, host, values, { serial, arrivedAt: 0, deadline: Infinity, value: 1, steps: [] });
  expect(offer.mock.calls.filter(([task]) => task.without?.includes(1))).toHaveLength(missed);
});

it.each([
  { spreads: false, substitutes: 1 },
  { spreads: true, substitutes: 2 },
])(
  'healing replaces two links into one hole by $substitutes if spreading is $spreads',
  ({ spreads, substitutes }) => {
    const { world, host } = openLayer('remedies.0', {
      agents: 9,
      topology: { id: 'grid' },
      protocol: { id: 'flooding' },
      remedies: [{ id: 'heal', spreads }],
    });
    // Both neighbours of the corner, and the centre between them.
    for (const agent of [1, 3, 4]) world.crash(agent);
    world.advance(4);
    const sent = watchMessages(host);
    world.addCommand({ time: 5, do: 'inject', agent: 0 });
    world.advance(5.05);
    expect(new Set(sent.map(({ to }) => to)).size).toBe(substitutes);
  },
);

it.each([0.5, 3])('a breaker opens once its calls have been pending for %d s', (slowCallSeconds) => {
  const { world, host } = openLayer('protocol', { remedies: [{ id: 'breaker', slowCallSeconds }] });
  const beginCall = (call: number): boolean => host.beginCall(call, 0, 'Orders');
  for (let call = 0; call < 30; call++) beginCall(call);
  world.advance(slowCallSeconds - 0.01);
  expect(beginCall(30)).toBe(true);
  world.advance(slowCallSeconds + 0.01);
  expect(beginCall(31)).toBe(false);
});

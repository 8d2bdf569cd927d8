import { expect, it } from 'vitest';
import { type Host, SILENT } from '../../../../src/engine/contract/host.ts';
import { defineProtocol } from '../../../../src/engine/contract/protocol.ts';
import { advanceResumable } from '../../../../src/engine/kernel/advanceResumable.ts';
import { openWorld } from '../../../../src/engine/open.ts';

const AGENTS = 400;

/**
 * Agent 0, at one end of a path, routes a message to every agent (80,000 hops in all) and calls `halfway`
 * midway.
 */
function createWorld(network: object, halfway: (host: Host) => void) {
  const protocol = defineProtocol({
    ...{ id: 'router', label: 'Router', summary: '', source: '', params: {}, timers: ['send', 'idle'] },
    init: () => ({}),
    begin: (_state, host) => host.after(0, 0, 1),
    onTimer(_state, host, _values, _agent, timer) {
      for (let to = 1; timer === 0 && to < AGENTS; to++) {
        host.route(0, to, 0, to, undefined, 100);
        if (to === AGENTS / 2) halfway(host);
      }
    },
  });
  const scenario = { version: 1, seed: 1, agents: AGENTS, topology: { id: 'path' }, network };
  const world = openWorld(
    { ...scenario, protocol: { id: 'flooding' }, environment: { id: 'facts', limit: 1 } },
    [],
    { digest: true, protocol },
  );
  const serials: number[] = [];
  world.onArrival = ({ serial }) => serials.push(serial);
  return {
    world,
    outcome: () => [world.digest.toString(), serials, world.queue.sequence, world.transport.save()],
  };
}

const envelope = {
  layer: 0,
  from: 0,
  to: 9,
  kind: 0,
  value: 0,
  payload: 0,
  bytes: 0,
  routed: true,
  sentAt: 0,
};
const lossy = { id: 'exponential', loss: 0.001, duplication: 0.3, bandwidth: 1000 };

it.each<[string, object, (host: Host) => void]>([
  ['sets a timer by its backlog', lossy, (host) => host.after(0, 1, host.backlogSeconds(0))],
  ['sends to its neighbours', { id: 'exponential' }, (host) => host.sendAround(0, -1, 0, 0)],
  ['sends a message in fragments', lossy, (host) => host.sendParts(envelope, 5, 'part', 33)],
  ['changes the network', lossy, (host) => host.setNetwork('loss', 0.5)],
  ['becomes silent', lossy, (host) => host.misbehave(0, SILENT)],
])(
  'pausing while routing long paths changes nothing if the sender meanwhile %s',
  (_name, network, halfway) => {
    const [unpaused, paused] = [0, 1].map(() => createWorld(network, halfway));
    unpaused.world.advance(1000);
    expect([...advanceResumable(paused.world, 1000, Infinity, () => false)].length).toBeGreaterThan(10);
    expect(paused.outcome()).toEqual(unpaused.outcome());
  },
);

it('sendParts equals sending each fragment separately', () => {
  const together = createWorld(lossy, (host) => host.sendParts(envelope, 5, 'part', 33));
  const singly = createWorld(lossy, (host) => {
    for (let part = 0; part < 5; part++) host.route(0, 9, 0, part, 'part', 33);
  });
  for (const { world } of [together, singly]) world.advance(1000);
  expect(together.outcome()).toEqual(singly.outcome());
});

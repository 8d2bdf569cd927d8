import { expect, it } from 'vitest';
import { plainScenario } from '../../../../../src/engine/contract/demo.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { drive } from '../../../../app/session/helpers.ts';

const everyoneTalks: Scenario = { ...plainScenario, agents: 8, environment: { id: 'facts', own: 1 } };

const sceneOf = (changes: Partial<Scenario>) =>
  drive({ ...everyoneTalks, ...changes })
    .seek(20)
    .current.scenes?.find((scene) => scene.kind === 'graph');

it('draws a line for every pair that has passed news, with a hub in the middle', () => {
  expect(sceneOf({ protocol: { id: 'broadcast' } })?.links).toHaveLength((8 * 7) / 2);
  const star = sceneOf({ topology: { id: 'star' } });
  expect(star?.links).toHaveLength(7);
  expect(star?.nodes.filter(({ group }) => group === 0).map(({ agent }) => agent)).toEqual([0]);
  expect(sceneOf({ environment: { id: 'facts' } })).toBeUndefined();
});

it('draws an even sample of a group of more than 64, and says so', () => {
  const scene = sceneOf({ agents: 100, topology: { id: 'star' } });
  expect(scene?.caption).toBe('50 of 100 agents');
  expect(scene?.nodes.at(-1)?.agent).toBe(98);
  expect(scene?.links).toHaveLength(49);
});

it.each(['rounds', 'poisson'])('gossip in %s stops once all know, only if it is told to', (timing) => {
  const sendsLater = (stopsWhenDone: boolean): boolean => {
    const world = openWorld({ ...everyoneTalks, protocol: { id: 'gossip', timing, stopsWhenDone } });
    const [early, late] = [60, 120].map((seconds) => {
      world.advance(seconds);
      return metricValues(world);
    });
    expect(early['environment.complete']).toBe(8);
    return late['world.sent'] > early['world.sent'];
  };
  expect([sendsLater(false), sendsLater(true)]).toEqual([true, false]);
});

function runWithHub(hubSeconds: number, changes: Partial<Scenario> = {}) {
  const world = openWorld({ ...everyoneTalks, protocol: { id: 'broadcast', hubSeconds }, ...changes });
  world.advance(20);
  const values = metricValues(world);
  return { sent: values['world.sent'], complete: values['environment.complete'] };
}

it.each([8, 40])('a hub that waits for all %i agents needs one message from and one to each', (agents) => {
  const environment = { id: 'facts', own: 1, memory: 64 };
  expect(runWithHub(1, { agents, environment })).toEqual({ sent: 2 * (agents - 1), complete: agents });
});

it('a hub that forwards each update alone saves no message', () => {
  const network = { id: 'uniform' };
  expect(runWithHub(1e-6, { network })).toEqual({ sent: 8 * 7, complete: 8 });
});

it('a hub loses the updates that it holds in a crash, and forwards later ones', () => {
  const environment = { id: 'facts', limit: 2, meanSeconds: 5, regular: true };
  const faults = [{ id: 'crash', who: 'named', named: '0', law: 'once', atSeconds: 0.5, lastsSeconds: 1 }];
  expect([runWithHub(1, { environment }).complete, runWithHub(1, { environment, faults }).complete]).toEqual([
    2, 1,
  ]);
});

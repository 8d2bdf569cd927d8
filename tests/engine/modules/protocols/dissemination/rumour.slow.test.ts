import { describe, expect, it } from 'vitest';
import type { RumourState } from '../../../../../src/engine/modules/protocols/dissemination/rumour/state.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { residue } from '../../../../helpers/theory/residue.ts';
import { trialCount } from '../../../../helpers/sample.ts';
import { channelCategory, protocolVerdict, worldWith } from '../helpers.ts';

const runUntilQuiescent = (values: Record<string, string | number | boolean>, agents = 400, seed = 1) => {
  const world = worldWith({ id: 'rumour', ...values }, { agents, seed });
  world.advance(
    1000,
    Infinity,
    () => layerState<RumourState>(world).infective[0] === 0 && world.transport.inFlight === 0,
  );
  return world;
};

const SEEDS = trialCount(12, 30);
const meanResidue = (values: Record<string, string | number | boolean>) => {
  let sum = 0;
  for (let seed = 1; seed <= SEEDS; seed++)
    sum += 1 - runUntilQuiescent(values, 400, seed).items.reached[0] / 400;
  return sum / SEEDS;
};

describe('rumour mongering', () => {
  it('sends (k + 1) × reached − 1 rumours when feedback uses the current state', () => {
    for (const k of [1, 2, 3])
      for (let seed = 1; seed <= 10; seed++) {
        const world = runUntilQuiescent({ k, reset: false, judged: 'live' }, 200, seed);
        expect(layerState<RumourState>(world).rumoursSent).toBe((k + 1) * world.items.reached[0] - 1);
      }
  });

  it('leaves the residue s = e^(−(k+1)(1−s)) with a coin, and the blind variant needs k + 1 for it', () => {
    expect(residue(1)).toBeCloseTo(0.20318786997997995, 12);
    expect(meanResidue({ k: 1, tiring: 'coin', judged: 'live' })).toBeCloseTo(residue(1), 1);
    expect(meanResidue({ k: 2, tiring: 'coin', response: 'blind' })).toBeCloseTo(residue(1), 1);
  });

  it('leaves a smaller residue when feedback uses the state at the start of the round', () => {
    expect(meanResidue({ k: 2, judged: 'round', reset: false })).toBeLessThan(
      meanResidue({ k: 2, judged: 'live', reset: false }),
    );
  });

  it('leaves a much smaller residue with pull than with push', () => {
    expect(meanResidue({ k: 1, mode: 'pull' })).toBeLessThan(meanResidue({ k: 1, mode: 'push' }) / 3);
  });

  it('rejects contacts above the connection limit, which lowers the residue of push', () => {
    const world = runUntilQuiescent({ k: 2, connectionLimit: 1 });
    expect(layerState<RumourState>(world).rejectedConnections).toBeGreaterThan(0);
    const limited = meanResidue({ k: 1, tiring: 'coin', judged: 'live', connectionLimit: 1 });
    expect(limited).toBeLessThan(meanResidue({ k: 1, tiring: 'coin', judged: 'live' }));
  });

  it('lowers the residue of pull under a connection limit by hunting for another peer', () => {
    const limited = meanResidue({ k: 1, mode: 'pull', connectionLimit: 1 });
    const hunting = meanResidue({ k: 1, mode: 'pull', connectionLimit: 1, hunts: 6 });
    expect(hunting).toBeLessThan(limited);
  });

  it('reports the coverage at which the rumour died out', () => {
    const world = runUntilQuiescent({ k: 1 });
    world.advance(world.now + 20);
    const verdict = protocolVerdict(world);
    expect(verdict?.state).toBe('stalled');
    expect(verdict?.text).toMatch(/^Rumour 1 died out at \d+% coverage: \d+ never received it\.$/);
    expect(channelCategory(world, 0, 'role')).toBe('Lost interest');
  });

  it('moves an infective agent that crashes to the removed state', () => {
    const world = worldWith({ id: 'rumour', k: 5 }, { agents: 40 });
    world.advance(3);
    world.crash(0);
    expect(channelCategory(world, 0, 'role')).toBe('Lost interest');
  });
});

describe('infect and die', () => {
  it('forwards an update once, to `fanout` neighbours', () => {
    const world = worldWith({ id: 'infect-and-die', fanout: 3 }, { agents: 100 });
    world.advance(50);
    expect(world.transport.sent).toBe(3 * world.items.reached[0]);
  });

  const onLongPath = () =>
    worldWith({ id: 'infect-and-die', fanout: 2 }, { agents: 200, topology: { id: 'path' } });

  it('gives no verdict while the update still travels along a long path', () => {
    const world = onLongPath();
    world.advance(15);
    expect(world.transport.inFlight).toBeGreaterThan(0);
    expect(protocolVerdict(world)).toBeNull();
    world.advance(50);
    expect(world.items.reached[0]).toBe(200);
    expect(protocolVerdict(world)).toBeNull();
  });

  it('reports a stall only once nobody has forwarded the update for a while', () => {
    const world = onLongPath();
    world.crash(150);
    world.advance(16);
    expect(world.transport.inFlight).toBe(0);
    expect(protocolVerdict(world)).toBeNull();
    world.advance(30);
    expect(protocolVerdict(world)).toEqual({
      state: 'stalled',
      text: 'Spreading stopped: 50 of 200 agents never received the update.',
    });
  });
});

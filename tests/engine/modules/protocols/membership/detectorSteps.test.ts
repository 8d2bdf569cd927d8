import { expect, it } from 'vitest';
import { phi } from '../../../../../src/engine/modules/protocols/membership/phiAccrual/phi.ts';
import { Script } from '../script.ts';

it('a heartbeat detector waits for the earliest deadline among those it does not suspect', () => {
  const detector = new Script({ id: 'heartbeat' }, 3);
  expect(detector.fire('beat', 0)).toBe('heartbeat to 1,2 (16 B); beat in 2');
  expect(detector.at(4).deliver('heartbeat', 0, 1)).toBe('');
  expect(detector.at(6).fire('expire', 1)).toMatch(/^expire in 4; notes/);
  expect(detector.at(10).fire('expire', 1)).toMatch(/^notes [^;]+$/);
  expect(detector.at(11).deliver('heartbeat', 0, 1)).toBe('expire in 6');
  expect(detector.at(20).restart(1)).toBe('beat in 0; expire in 6');
  detector.at(22).deliver('heartbeat', 0, 1);
  expect(detector.fire('expire', 1)).toBe('expire in 4');
  expect(detector.metrics().load).toBe(2);
});

// A φ of 1 is the 90th percentile of the intervals.
const Z_90 = 1.2815516;
it.each([
  { arrivals: [1, 4], mean: 2, deviation: 0.5 },
  { arrivals: [1, 4, 9], mean: 4, deviation: 1 },
  { arrivals: [1, 3, 9, 11], mean: 4, deviation: 2 },
  { arrivals: [1, 4, 7], mean: 3, deviation: 0.1 },
  { arrivals: [1, 4, 9, 18], mean: 4, deviation: 1 },
  { arrivals: [1, 4, 9, 17], mean: 6.5, deviation: 1.5 },
  { arrivals: [1, 4, 9], estimate: 'known', mean: 2, deviation: 0.2 },
])(
  'φ accrual expects the next heartbeat by its last two intervals, leaving out outages: %j',
  ({ arrivals, estimate = 'window', mean, deviation }) => {
    const detector = new Script({ id: 'phi-accrual', threshold: 1, window: 2, estimate }, 2);
    const secondsToSuspicion = () => Number(detector.fire('expire', 1).replace('expire in ', ''));
    detector.fire('beat', 0);
    for (const time of arrivals) {
      detector.at(time).fire('expire', 1);
      detector.deliver('heartbeat', 0, 1);
    }
    expect(secondsToSuspicion()).toBeCloseTo(mean + Z_90 * deviation, 4);
    expect(detector.restart(1)).toMatch(/^beat in 0; expire in/);
    // After a restart it allows for one latency and the sender's phase.
    expect(secondsToSuspicion()).toBeCloseTo(1 + 2 + 2 + Z_90 * (estimate === 'known' ? 0.2 : 0.5), 4);
  },
);

it('φ is continuous where it changes to its asymptotic form', () => {
  expect(phi(62, 2, 2)).toBeCloseTo(phi(62 - 1e-9, 2, 2), 5);
});

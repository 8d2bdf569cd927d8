import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { layerState } from '../../../../src/extras/evidence/layerState.ts';
import { runCorruptedStream, type StreamState } from '../../../../src/extras/evidence/cases/streamed.ts';

const COUNT = 1000;
const BYTES = 100;

/** Sends a stream over a noisy link. Returns the fraction that arrived, and all metrics. */
function sendWithBitErrors(bitErrors: number, ...remedies: object[]) {
  const world = runCorruptedStream(remedies, { count: COUNT, bytes: BYTES, bitErrors, seed: 5 });
  return { arrived: layerState<StreamState>(world).received / COUNT, metrics: metricValues(world) };
}

/** Checks that an observed proportion is within three standard errors of a probability. */
const expectProportion = (share: number, probability: number): void =>
  expect(Math.abs(share - probability)).toBeLessThan(
    3 * Math.sqrt((probability * (1 - probability)) / COUNT),
  );

describe('on a link with bit errors', () => {
  it('an unprotected message arrives only if none of its bits flips', () => {
    expectProportion(sendWithBitErrors(0.001).arrived, 0.999 ** (8 * BYTES));
  });

  it('checksums recover a corrupted message unless its header is corrupted', () => {
    const { arrived, metrics } = sendWithBitErrors(0.001, { id: 'checksum', headerBytes: 8 });
    // A transmission is intact, corrupted in its body and retransmitted, or corrupted in its header and lost.
    const [intact, headerIntact] = [0.999 ** (8 * (BYTES + 8)), 0.999 ** 64];
    expectProportion(arrived, intact / (1 - (headerIntact - intact)));
    expect(metrics['remedies.0.mended']).toBeGreaterThan(0);
    expect(metrics['remedies.0.unknown'] / COUNT).toBeCloseTo(1 - arrived, 10);
  });

  it('ARQ recovers the messages that checksums cannot', () => {
    expect(sendWithBitErrors(0.001, { id: 'repeat', window: 1024 }, { id: 'checksum' }).arrived).toBe(1);
  });

  it('an error-correcting code adds bytes but no messages', () => {
    const plain = sendWithBitErrors(0.001);
    const coded = sendWithBitErrors(0.001, { id: 'correct', code: 'extended' });
    const [noError, oneError] = [0.999 ** 8, 8 * 0.001 * 0.999 ** 7];
    expectProportion(coded.arrived, (noError + oneError) ** (2 * BYTES));
    expect(coded.metrics['world.bytes']).toBe(2 * plain.metrics['world.bytes']);
    expect(coded.metrics['world.sent']).toBe(plain.metrics['world.sent']);
  });
});

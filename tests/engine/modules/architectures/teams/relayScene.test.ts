import { expect, it } from 'vitest';
import { handoffReview, relayScenario } from '../../../../../src/content/examples/teamSettings.ts';
import { plainScenario } from '../../../../../src/engine/contract/demo.ts';
import { drive } from '../../../../app/session/helpers.ts';

it.each([false, true])('a relay’s rows agree with its metric (reviewed: %s)', (isReviewed) => {
  const environment = { ...relayScenario.environment, limit: 10 };
  const architecture = { ...relayScenario.architecture, ...(isReviewed && handoffReview) };
  const { data, seek } = drive(
    { ...plainScenario, ...relayScenario, agents: 16, environment, architecture },
    [],
  );
  seek(500);
  const [{ rows }] = data.scenesAt(500).filter((scene) => scene.kind === 'matrix');
  const countRows = (glyph: string) =>
    rows.filter(({ cells }) => cells.some((cell) => cell?.style?.glyph === glyph)).length;
  expect(100 - 10 * countRows('×')).toBe(data.metricAt('architecture.intact', 500));
  expect(countRows('✓') > 0).toBe(isReviewed);
});

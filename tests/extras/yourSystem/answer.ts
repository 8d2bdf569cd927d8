import { plainText } from '../../../src/content/examples/finding.ts';
import { defineProcess, type System } from '../../../src/content/yourSystem/starts.ts';
import { findProcess } from '../../../src/extras/yourSystem/teamSize.ts';
import { findHelp } from '../../../src/extras/yourSystem/help.ts';
import { createGauge } from '../../../src/extras/yourSystem/points.ts';
import { wordProcess } from '../../../src/extras/yourSystem/wording.ts';
import { simulateCells } from '../../../src/node/generate/computePoint.ts';

/** Answers each point as the page's store does, and counts those that it simulates. */
export function openGauge() {
  const counts = { simulated: 0 };
  const gauge = createGauge(async (study) => {
    counts.simulated++;
    return simulateCells(study)[0];
  });
  return { gauge, counts };
}

export const system = (agents: number, spec: Parameters<typeof defineProcess>[0]): System => ({
  agents,
  process: defineProcess(spec),
});

export async function answer(of: System) {
  const { gauge, counts } = openGauge();
  const finding = await findProcess(gauge, of);
  const listGains = async () => {
    const { gains } = await findHelp(gauge, finding);
    return Object.fromEntries(
      gains.map(({ change, share }) => [
        change.label,
        share === undefined ? 'same' : Math.round(100 * share) + 0,
      ]),
    );
  };
  return { gauge, finding, headline: plainText(wordProcess(finding)), listGains, counts };
}

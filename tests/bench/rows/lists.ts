import { examples } from '../../../src/content/examples/index.ts';
import { rankOptions } from '../../../src/findings/compare/ranking.ts';
import type { RankingSetup } from '../../../src/findings/compare/setup.ts';
import { setUpLists, trialRunnerFor } from '../../../src/node/generate/exampleLists.ts';
import type { Result } from '../measure.ts';

/** Processor seconds for one list with its tiny curves, from a runner that has measured nothing yet. */
async function timeList(setup: RankingSetup) {
  const before = process.cpuUsage();
  const { tuning } = await rankOptions(trialRunnerFor(setup.scaling.document), setup);
  const { user, system } = process.cpuUsage(before);
  return { seconds: (user + system) / 1e6, tuning };
}

/** All lists of the featured examples: as they open, and as they are measured again after a slider's move. */
export async function compareLists(): Promise<Result[]> {
  const featured = examples.filter(({ document }) => document.display?.sliderStops);
  const total = { lists: 0, opening: 0, again: 0 };
  for (const { document } of featured)
    for (const setup of await setUpLists(document)) {
      const { seconds, tuning } = await timeList(setup);
      const isTuned = Object.keys(tuning).length > 0;
      total.lists += 1;
      total.opening += seconds;
      total.again += isTuned ? (await timeList({ ...setup, tuning })).seconds : seconds;
    }
  return [
    {
      work: `Processor time of the featured examples' ${total.lists} lists in Compare, tuning included`,
      result: `${total.opening.toFixed(0)} s`,
      target: '≤ 1.2 × that of the same lists in 0.13',
    },
    {
      work: 'Processor time of those lists with their tuning kept, as after a slider’s move',
      result: `${total.again.toFixed(0)} s`,
      target: 'No tuning',
    },
  ];
}

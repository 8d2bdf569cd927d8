import { type Ranking, rankOptions } from '../../../../findings/compare/ranking.ts';
import { type RankingSetup, resolveTick } from '../../../../findings/compare/setup.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { toggleRow } from '../../store/comparing.ts';
import { loadShipped } from '../../why/store/shippedLists.ts';
import { TrialJobs } from '../../why/store/trialJobs.ts';

export const rankingJobs = new TrialJobs<Ranking, RankingSetup>(
  async (runner, setup, report) => (await loadShipped(setup)) ?? rankOptions(runner, setup, report),
  'trial',
);

/** What a click on a row does: the option to tick or untick, and the measure that the ticked runs then share. */
interface Tick {
  option: string;
  measure: Ranking['shared'];
}

/** Resolves once the list has chosen its measure and has tuned the row, or has failed. It keeps the list's job going. */
function awaitTick(setup: RankingSetup, id: string): Promise<Tick> {
  return new Promise((resolve) => {
    const stop = rankingJobs.watch(setup, check);
    function check(): void {
      const { value: ranking, isFinal } = rankingJobs.read(setup) ?? {};
      const option = ranking && resolveTick(setup, ranking.tuning, id);
      if (!option && !isFinal) return;
      stop();
      resolve({ option: option ?? id, measure: ranking?.shared });
    }
    check();
  });
}

/** The latest click of each page. The next one waits for it, so that runs appear in the order of the clicks. */
const latestTicks = new WeakMap<PlaygroundController, Promise<unknown>>();

/** Ticks or unticks a row. A click before the list has been measured waits, and so gives the same run as a later one. */
export function tickRow(controller: PlaygroundController, setup: RankingSetup, id: string): Promise<void> {
  const { opened } = controller.state;
  const done = Promise.all([awaitTick(setup, id), latestTicks.get(controller)]).then(
    ([{ option, measure }]) => {
      // The visitor may have opened another document meanwhile.
      if (controller.state.opened !== opened) return;
      return toggleRow(controller, { path: setup.choice.path, ...(measure && { measure }) }, option);
    },
  );
  latestTicks.set(controller, Promise.allSettled([done]));
  return done;
}

/** Offers to bring a drawn network and added faults into the demo of another system. */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { listAddedFaults } from '../../../../document/addedFaults.ts';
import { unavailableReason } from '../../../../document/availability.ts';
import { type Catalog, modulesOf, withLiveValues } from '../../../../document/parameters.ts';
import { finderOf } from '../../../../engine/contract/description.ts';
import { agentLimit } from '../../../../document/parameters.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { describeIdleModule } from '../../../../worker/playground/noEffect.ts';
import { showError } from '../../../common/store/errors.ts';
import { dismissNotice, showNotice } from '../../../common/store/notices.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { acceptedSettings } from '../../store/state.ts';
import { restartOnPage } from './moduleChoice.ts';

const NOTICE = 'bring along';

/** `target` with the network and the faults of an earlier document that can act in it, and the words for those. */
export function bringAlong(
  catalog: Catalog,
  earlier: PlaygroundDocument,
  target: Scenario,
): { scenario: Scenario; brought: string[] } {
  const find = finderOf(catalog);
  const own = withLiveValues(earlier.scenario, earlier.commands);
  const rewired = { ...target, topology: own.topology, agents: own.agents };
  const takesNetwork =
    own.topology.id === 'given' &&
    own.agents <= agentLimit(find, target) &&
    describeIdleModule(find, rewired, 'topology') === null;
  const base = takesNetwork ? rewired : target;
  const added = listAddedFaults(catalog, earlier, earlier).map(({ path }) => path);
  const faults = modulesOf(catalog, own)
    .filter(({ path, choice }) => added.includes(path) && !unavailableReason(find, base, 'faults', choice.id))
    .map(({ choice }) => choice);
  // One of the user's faults takes the place of the demo's of its kind.
  const others = (base.faults ?? []).filter(({ id }) => !faults.some((fault) => fault.id === id));
  return {
    scenario: faults.length > 0 ? { ...base, faults: [...others, ...faults] } : base,
    brought: [...(takesNetwork ? ['network'] : []), ...(faults.length > 0 ? ['faults'] : [])],
  };
}

/** Call this once the demo is open. The offer ends when another document opens. */
export function offerToBringAlong(controller: PlaygroundController, earlier: PlaygroundDocument): void {
  const { catalog, document, opened } = controller.state;
  const { brought } = bringAlong(catalog, earlier, document.scenario);
  if (brought.length === 0) return;
  const stop = controller.store.subscribe((state) => {
    if (state.opened === opened && state.session) return;
    stop();
    dismissNotice(NOTICE);
  });
  const run = (): void =>
    void controller
      .restartAs((state) =>
        restartOnPage(state, bringAlong(catalog, earlier, acceptedSettings(state)).scenario),
      )
      .catch(showError);
  const text = `This system can also run with your ${brought.join(' and ')}.`;
  showNotice({ id: NOTICE, text, action: { label: 'Bring along', run } });
}

import type { ReactNode } from 'react';
import { finderOf } from '../../../engine/contract/description.ts';
import { showError } from '../../common/store/errors.ts';
import { useController, usePlayground } from '../context.ts';
import { chooseModule } from '../store/choosing.ts';
import { sortedModules, unavailableReason } from '../store/parameters.ts';
import { currentSettings } from '../store/state.ts';

/** The faults or mitigations that can be added, then those that cannot, with the reason. */
export function ModuleList({ family }: { family: 'faults' | 'remedies' }): ReactNode {
  const controller = useController();
  const scenario = currentSettings(controller.state);
  const catalog = usePlayground('catalog');
  return catalog
    .filter((section) => section.family === family)
    .flatMap(sortedModules)
    .map((module) => ({
      ...module,
      reason: unavailableReason(finderOf(catalog), scenario, family, module.id),
    }))
    .toSorted((a, b) => Number(a.reason !== null) - Number(b.reason !== null))
    .map(({ id, label, summary, reason }) => (
      <button
        key={id}
        type="button"
        className="menu-item"
        title={summary}
        disabled={reason !== null}
        onClick={() => chooseModule(controller, family, id).catch(showError)}
      >
        {reason === null ? label : `${label} (${reason})`}
      </button>
    ));
}
